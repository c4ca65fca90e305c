- route:
    id: tick
    from:
      uri: "quartz:report?cron=0+0+2+*+*+?"
      steps:
        - to: "redlock:report?operation=oncePerTick"
        - to: "bean:work"
