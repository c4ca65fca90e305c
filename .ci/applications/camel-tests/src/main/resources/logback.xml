<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="evidence" class="referee.LogWatch" />
  <root level="warn">
    <appender-ref ref="evidence" />
  </root>
</configuration>
