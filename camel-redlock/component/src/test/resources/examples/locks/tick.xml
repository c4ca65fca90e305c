<camel>
  <route id="tick">
    <from uri="cron:report?schedule=0+0+2+*+*+?"/>
    <to uri="redlock:report?operation=oncePerTick"/>
    <to uri="bean:work"/>
  </route>
</camel>
