<camel>
  <route id="tick">
    <from uri="quartz:hourly?cron=0+0+*+*+*+?"/>
    <to uri="redlock:hourly?operation=tryAcquire&amp;failIfNotAcquired=false&amp;minHold=1m&amp;maxHold=55m"/>
    <filter>
      <simple>${header.CamelRedlockAcquired}</simple>
      <to uri="bean:work"/>
    </filter>
  </route>
</camel>
