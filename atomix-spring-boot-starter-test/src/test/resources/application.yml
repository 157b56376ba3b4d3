spring.main.banner-mode: "off"

# As in production: what a test must not need.
atomix:
  node:
    id: ${HOST_OF_THE_CONTAINER}
    bind-host: 0.0.0.0
  ssl.bundle: only-in-production
  cluster:
    name: shop
    registry: jdbc
    members: [ a=10.0.0.1:5679, b=10.0.0.2:5679, c=10.0.0.3:5679 ]
  storage:
    directory: target/must-not-be-there
