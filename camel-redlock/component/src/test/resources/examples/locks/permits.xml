<camel>
  <route id="permits">
    <from uri="direct:call"/>
    <to uri="redlock:partner?permits=5"/>
    <to uri="bean:work"/>
  </route>
</camel>
