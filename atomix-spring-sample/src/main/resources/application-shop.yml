# A small shop. Its orders and the data of the cluster are in one database.
spring:
  application.name: tea-shop
  # Without WRITE_DELAY=0, H2 confirms writes that a kill would lose. Without
  # DB_CLOSE_ON_EXIT=FALSE, it closes while the application is still shutting down.
  datasource.url: jdbc:h2:./data/shop;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE
  sql.init:
    mode: always
    schema-locations: classpath:shop-schema.sql

atomix:
  cluster:
    name: shop
    registry: jdbc                 # find the other instances through the database

  # The rest is only for trying the shop on one machine.
  node.id: shop-1                  # must be unique; the default is the host name with a suffix
  session.timeout: 5s
  registry:
    host: 127.0.0.1
    lease: 10s                     # the longest wait after most instances were killed
    jdbc.initialize-schema: always

# The file remembers fencing tokens, which cannot be compared with those of another cluster.
sample.counter-file: data/shop-counter
