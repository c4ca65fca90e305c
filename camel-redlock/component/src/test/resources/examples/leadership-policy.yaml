- beans:
    - name: leadership
      type: io.camelredlock.component.RedlockLeadershipPolicy
- route:
    id: inbox
    routePolicy: leadership
    from:
      uri: "master:inbox:file:{{inbox}}?move=done"
      steps:
        - to: "bean:importer"
- route:
    id: orders
    routePolicy: leadership
    from:
      uri: "master:orders:sql:select * from orders where not done?onConsume=update orders set done = true where id = :#id"
      steps:
        - to: "bean:importer"
