- route:
    id: sell
    from:
      uri: "direct:sell"
      steps:
        - to: "redlock:orders?lockName=order-${header.orderId}"
        - to: "seda:ship?waitForTaskToComplete=Never"
- route:
    id: ship
    from:
      uri: "seda:ship"
      steps:
        - to: "bean:work"
