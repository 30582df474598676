# Command: run
# Answer: FAIL
# Because: M/M/1, mu 25, lambda 20: p99 = 4.6/5 = 920 ms > 500 ms
duration: 5min
nodes:
  thumbs: { model: service, params: { cores: 1, operations: [ compute exponential(40ms) ] } }
clients:
  web: { target: thumbs, arrivals: poisson(20/s) }
expect:
  - p99(web) < 500ms
