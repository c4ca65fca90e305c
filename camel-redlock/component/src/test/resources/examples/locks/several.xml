<camel>
  <route id="several">
    <from uri="direct:transfer"/>
    <to uri="redlock:accounts?lockName=${header.from}|${header.to}&amp;separator=|"/>
    <to uri="bean:work"/>
  </route>
</camel>
