- route:
    id: key
    from:
      uri: "direct:orders"
      steps:
        - to: "redlock:orders?lockName=order-${header.orderId}"
        - to: "bean:work"
