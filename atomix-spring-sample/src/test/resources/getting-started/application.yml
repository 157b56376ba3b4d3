spring.application.name: shop
atomix:
  node.id: ${node}
  cluster.name: shop
  cluster.members: a=localhost:5001, b=localhost:5002, c=localhost:5003
  storage.directory: data/${node}
  session.timeout: 3s
management:
  endpoints.web.exposure.include: health, atomix
  endpoint.health.show-details: always
