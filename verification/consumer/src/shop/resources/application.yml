spring:
  datasource.url: jdbc:h2:file:./data/shop;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE
  jpa.hibernate.ddl-auto: create
atomix:
  cluster:
    name: shop
    registry: jdbc
  registry:
    host: 127.0.0.1
    jdbc.initialize-schema: always
  # Groups whose entries were commented out, which Spring Boot 4.0.0 alone cannot bind.
  console:
  locks:
