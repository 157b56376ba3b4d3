spring:
  application.name: atomix-sample  # also the name of the election of @LeaderOnly
  main:
    banner-mode: "off"
    log-startup-info: false

atomix:
  session.timeout: 3s              # the others take over when a process is gone for this long
  console.enabled: true            # read-only, except for the shop on loopback

server.address: 127.0.0.1          # this sample has no authentication

management:
  endpoints.web.exposure.include: health, info, atomix, atomixjobs, atomixtasks
  endpoint.health.show-details: always
  prometheus.metrics.export.enabled: false # the profile "server" turns it on

sample:
  report-interval: 5s
  settlement-cron: 0 * * * * *
  reminder-backoff: 2s
  counter-file: data/fenced-counter

logging.level:
  root: warn
  io.github.atomixspring: info     # includes the important warnings of Raft

---
# Without a profile or members, the sample runs alone. A server has to be told its cluster.
spring.config.activate.on-profile: "!server"
atomix.cluster.registry: none
