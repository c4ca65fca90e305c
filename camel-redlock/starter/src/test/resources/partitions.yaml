camel:
  cluster:
    redlock:
      balance: true
      partitions:
        tenant: [acme, globex]
        big-shard: 2
