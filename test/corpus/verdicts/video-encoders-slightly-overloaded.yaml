# Command: run
# Answer: FAIL
# Because: 20.4 jobs/min x 60 s on 20 workers is 102 % load, so the backlog grows by 24 jobs an hour for ever, and the lag passes 1 h after about 50 h.
question: Do 20 encoders finish every video within an hour?
nodes:
  videos: { model: queue, params: { consumers: encoder } }
  encoder:
    model: service
    count: 20
    params: { threads: 1, operations: [ "wait uniform(30s, 90s)" ] }
clients:
  uploads: { target: videos, arrivals: poisson(20.4/min) }
expect:
  - lag(videos) < 1h
