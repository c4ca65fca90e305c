- route:
    id: permits
    from:
      uri: "direct:call"
      steps:
        - to: "redlock:partner?permits=5"
        - to: "bean:work"
