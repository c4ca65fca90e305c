<camel>
  <bean name="cluster" type="io.camelredlock.component.RedlockClusterService">
    <properties>
      <property key="nodes" value="{{redis.nodes}}"/>
      <property key="keyPrefix" value="redlock-shop:"/>
    </properties>
  </bean>
  <route id="orders">
    <from uri="master:orders:timer:poll?period=100"/>
    <to uri="bean:work"/>
  </route>
</camel>
