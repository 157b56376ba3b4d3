# Instances find each other in a database and keep their data there.
atomix:
  cluster:
    name: sample
    registry: jdbc
  registry:
    host: 127.0.0.1                # leave it out for instances on several machines
    lease: 10s                     # the longest wait after most instances were killed
    jdbc:
      # The first process opens the file and serves it to the others. Without WRITE_DELAY=0,
      # H2 confirms writes that a kill would lose.
      url: jdbc:h2:./data/sample;AUTO_SERVER=TRUE;WRITE_DELAY=0
      initialize-schema: always
