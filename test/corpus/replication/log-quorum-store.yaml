# Command: size --vary nodes.store.params.cores=1..8
# Answer: 3
# Because: 50 records/s x 3 replicas x 30 ms = 4.5 cores; 100 reads/s x 20% x 3 x 20 ms = 1.2; 5.7 / 4 nodes = 1.43 per node: 71% of 2, 48% of 3.
nodes:
  kafka: { model: log, params: { partitions: 8 } }
  sink: { model: consumer, count: 8, params: { log: kafka, operations: [ call store.write ] } }
  store: { model: replication/leaderless, count: 4, params: { conflicts: lww, cores: 1, service: { read: 20ms, write: 30ms } } }
  cache: { model: redis, params: { hitRatio: 80%, upstream: store } }
clients:
  devices: { target: kafka, arrivals: poisson(50/s), keys: uniform(10k) }
  users: { target: cache, arrivals: poisson(100/s), operations: { read: 100% }, keys: uniform(10k) }
expect: [ utilisation(store.cores) < 62%, p99(sink.done) < 2s ]
