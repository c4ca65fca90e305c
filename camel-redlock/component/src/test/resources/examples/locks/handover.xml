<camel>
  <route id="pick">
    <from uri="direct:pick"/>
    <to uri="redlock:parcels?lockName=parcel-${header.parcel}"/>
    <to uri="bean:work"/>
    <to uri="redlock:parcels?lockName=parcel-${header.parcel}&amp;operation=handover&amp;handoverTtl=8s"/>
    <to uri="jms:pack"/>
  </route>
  <route id="pack">
    <from uri="jms:pack"/>
    <to uri="redlock:parcels?lockName=parcel-${header.parcel}&amp;operation=adopt"/>
    <to uri="bean:work"/>
  </route>
</camel>
