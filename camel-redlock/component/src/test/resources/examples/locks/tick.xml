<camel>
  <route id="tick">
    <from uri="quartz:report?cron=0+0+2+*+*+?"/>
    <to uri="redlock:report?operation=oncePerTick"/>
    <to uri="bean:work"/>
  </route>
</camel>
