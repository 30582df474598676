# Command: run
# Answer: PASS
# Because: 1 build/min x 9.4 min on 10 agents is 94 % load. The mean wait is about 7 min with a tail of exp(-t / 8.3 min), so a lag of 5 h has a chance below 1e-14.
question: Does every build finish within five hours on ten agents?
nodes:
  builds: { model: queue, params: { consumers: agent } }
  agent:
    model: service
    count: 10
    params: { threads: 1, operations: [ "wait uniform(6.4min, 12.4min)" ] }
clients:
  commits: { target: builds, arrivals: poisson(1/min) }
expect:
  - lag(builds) < 5h
