- beans:
    - name: once
      type: io.camelredlock.component.RedlockIdempotentRepository
      properties: { name: inbox }
- route:
    from:
      uri: "file:{{inbox}}"
      parameters:
        readLock: idempotent
        idempotentRepository: "#once"
        idempotentKey: "${file:name}-${file:size}-${file:modified}"
      steps:
        - to: "bean:work"
