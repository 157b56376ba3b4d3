# A plain server: a member, its health, and nothing else.
spring.main.log-startup-info: true

server.port: 8080

atomix.console.enabled: false

management:
  endpoints.web.exposure.include: health
  endpoint.health:
    show-details: never
    probes.enabled: true
    group.readiness.include: readinessState, atomix

logging.level:
  org.springframework.boot: info   # among others the port of the web server
