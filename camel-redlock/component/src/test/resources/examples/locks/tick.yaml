- route:
    id: tick
    from:
      uri: "quartz:hourly?cron=0+0+*+*+*+?"
      steps:
        - to: "redlock:hourly?operation=tryAcquire&failIfNotAcquired=false&minHold=1m&maxHold=55m"
        - filter:
            simple: "${header.CamelRedlockAcquired}"
            steps:
              - to: "bean:work"
