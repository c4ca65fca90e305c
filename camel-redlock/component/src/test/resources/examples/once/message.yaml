- beans:
    - name: once
      type: io.camelredlock.component.RedlockIdempotentRepository
      properties: { name: orders, retention: 48h }
- route:
    from:
      uri: "{{orders}}"
      steps:
        - idempotentConsumer:
            header: orderId
            idempotentRepository: once
            steps:
              - to: "bean:work"
