# Command: size --vary nodes.worker.count=1..20
# Answer: 8
# Because: 10/min x 45 s = 7.5 workers; with 7 the lag grows by 8 min in 2 h
duration: 2h
nodes:
  videos: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ compute 45s ] } }
clients:
  uploads: { target: videos, arrivals: constant(10/min) }
expect:
  - lag(videos) < 2min
