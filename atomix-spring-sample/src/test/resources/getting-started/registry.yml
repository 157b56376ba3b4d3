spring:
  application.name: shop
  datasource.url: jdbc:h2:tcp://127.0.0.1:9092/./shop
atomix:
  cluster.name: shop
  cluster.registry: jdbc
  registry:
    host: 127.0.0.1
    jdbc.initialize-schema: always
  session.timeout: 3s
management:
  endpoints.web.exposure.include: health, atomix
  endpoint.health.show-details: always
