# Command: run
# Answer: PASS
# Because: Eight nodes are 75 % busy, and under 1 % of a minute meets dead nodes three times.
question: Do 12 nodes in three zones carry 4,000/s when one zone is lost for two minutes?
regions:
  us: { zones: 3 }
nodes:
  lb: { model: load-balancer, placement: [ us-a ], params: { upstream: api, attempts: 3, timeout: 500ms, retryTimeouts: true, resend: all } }
  api:
    model: service
    count: 12
    placement: [ us-a, us-b, us-c ]
    params: { cores: 4, operations: [ compute exponential(6ms) ] }
clients:
  users: { target: lb, placement: [ us-a ], arrivals: poisson(4000/s) }
faults:
  - { at: 1min, for: 2min, outage: zone(us-c) }
expect:
  - availability(users) > 99% in every 1min
  - p50(users) < 25ms in every 1min
