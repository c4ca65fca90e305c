- route:
    id: orders
    from:
      uri: "master:orders:file:{{inbox}}/orders?move=done&initialDelay=0"
      steps:
        - to: "bean:shop?method=importOrder"

- route:
    id: returns
    from:
      uri: "master:returns:file:{{inbox}}/returns?move=done&initialDelay=0"
      steps:
        - to: "bean:shop?method=importReturn"

- route:
    id: stock
    from:
      uri: "master:stock:timer:stock?period=1000&delay=0"
      steps:
        - to: "bean:shop?method=updateStock"
