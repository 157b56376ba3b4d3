atomix:
  cluster.name: consumer
  cluster.single: true
  locks.work.name: work
