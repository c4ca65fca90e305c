<camel>
  <route id="pick">
    <from uri="direct:pick"/>
    <to uri="redlock:parcels?lockName=parcel-${header.parcel}"/>
    <to uri="bean:work"/>
    <to uri="redlock:parcels?lockName=parcel-${header.parcel}&amp;operation=handover"/>
    <to uri="jms:pack"/>
  </route>
  <route id="pack">
    <from uri="jms:pack?transacted=true&amp;lazyCreateTransactionManager=false"/>
    <to uri="redlock:parcels?lockName=parcel-${header.parcel}&amp;operation=adoptOrAcquire"/>
    <filter>
      <simple>${header.CamelRedlockAdopted} == true || ${bean:parcels.isUnpacked} == true</simple>
      <to uri="bean:work"/>
    </filter>
  </route>
</camel>
