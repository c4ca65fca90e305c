- beans:
    - name: cluster
      type: io.camelredlock.component.RedlockClusterService
      properties:
        nodes: "{{redis.nodes}}"
        keyPrefix: "redlock-shop:"
- route:
    id: orders
    from:
      uri: "master:orders:timer:poll?period=100"
      steps:
        - to: "bean:work"
