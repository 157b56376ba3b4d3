atomix:
  cluster.name: consumer
  locks.work.name: work
