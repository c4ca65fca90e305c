<camel>
  <bean name="once" type="io.camelredlock.component.RedlockIdempotentRepository">
    <properties>
      <property key="name" value="orders"/>
      <property key="retention" value="48h"/>
    </properties>
  </bean>
  <route>
    <from uri="{{orders}}"/>
    <idempotentConsumer idempotentRepository="once">
      <header>orderId</header>
      <to uri="bean:work"/>
    </idempotentConsumer>
  </route>
</camel>
