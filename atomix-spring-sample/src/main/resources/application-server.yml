# A standalone server: a member with its health and its meters. It has no login, so it must
# not show what the cluster stores, which includes the names of primitives and jobs.
spring.main.log-startup-info: true

server.port: 8080

atomix.console.enabled: false

management:
  endpoints.web.exposure.include: health, info, prometheus
  prometheus.metrics.export.enabled: true
  metrics.enable:                      # their tags would name the clients' queues and jobs
    atomix.tasks: false
    atomix.jobs: false
  endpoint.health:
    show-details: never
    probes.enabled: true
    validate-group-membership: false   # the part "warnings" only exists while there are any
    group:
      readiness.include: readinessState, atomix
      member:
        include: atomix/cluster, atomix/session, atomix/warnings
        show-details: always

logging.level:
  org.springframework.boot: info       # logs the port of the web server
