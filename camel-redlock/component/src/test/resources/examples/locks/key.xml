<camel>
  <route id="key">
    <from uri="direct:orders"/>
    <to uri="redlock:orders?lockName=order-${header.orderId}"/>
    <to uri="bean:work"/>
  </route>
</camel>
