- from:
    uri: "master:orders:timer:orders?period=1000"
    steps:
      - to: "redlock:stock"
      - log: "Lock taken, token ${header.CamelRedlockFencingToken}"
