<camel>
  <route id="choose">
    <from uri="direct:report"/>
    <to uri="redlock:report?operation=tryAcquire&amp;failIfNotAcquired=false&amp;maxHold=30m"/>
    <choice>
      <when>
        <simple>${header.CamelRedlockAcquired}</simple>
        <to uri="bean:work"/>
      </when>
      <otherwise>
        <log message="somebody else writes the report"/>
      </otherwise>
    </choice>
  </route>
</camel>
