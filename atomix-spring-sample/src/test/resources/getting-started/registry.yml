spring:
  application.name: shop
  datasource.url: jdbc:h2:tcp://127.0.0.1:9092/./shop

atomix:
  cluster:
    name: shop
    registry: jdbc                 # find the other instances through the database

  # The rest is only for this tutorial.
  registry:
    jdbc.initialize-schema: always # create the tables
    host: 127.0.0.1                # keep the cluster on this machine
  console:
    enabled: true
    allow-operations: true
server.address: 127.0.0.1          # on loopback, the console needs no login
