- route:
    id: several
    from:
      uri: "direct:transfer"
      steps:
        - to: "redlock:accounts?lockName=${header.from}|${header.to}&separator=|"
        - to: "bean:work"
