- route:
    id: choose
    from:
      uri: "direct:report"
      steps:
        - to: "redlock:report?operation=tryAcquire&failIfNotAcquired=false&maxHold=30m"
        - choice:
            when:
              - simple: "${header.CamelRedlockAcquired}"
                steps:
                  - to: "bean:work"
            otherwise:
              steps:
                - log: "somebody else writes the report"
