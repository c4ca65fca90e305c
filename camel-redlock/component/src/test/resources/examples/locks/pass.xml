<camel>
  <route id="begin">
    <from uri="direct:begin"/>
    <to uri="redlock:cases?lockName=case-${header.case}&amp;scope=manual&amp;maxHold=1h"/>
    <wireTap uri="direct:finish"/>
  </route>
  <route id="finish">
    <from uri="direct:finish"/>
    <to uri="bean:work"/>
    <to uri="redlock:cases?lockName=case-${header.case}&amp;operation=release"/>
  </route>
</camel>
