<camel>
  <route id="sell">
    <from uri="direct:sell"/>
    <to uri="redlock:orders?lockName=order-${header.orderId}"/>
    <to uri="seda:ship?waitForTaskToComplete=Never"/>
  </route>
  <route id="ship">
    <from uri="seda:ship"/>
    <to uri="bean:work"/>
  </route>
</camel>
