- route:
    id: tick
    from:
      uri: "cron:report?schedule=0+0+2+*+*+?"
      steps:
        - to: "redlock:report?operation=oncePerTick"
        - to: "bean:work"
