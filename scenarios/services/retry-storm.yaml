# yaml-language-server: $schema=../foretell.schema.json
#
# The service does not recover. Before the fault, 240 requests per second keep it 60 % busy. While the service is slow,
# each request is sent four times, which exceeds its capacity. Afterwards, it stays busy with requests whose clients
# have already timed out. Its queue grows until the end of the run, and no request succeeds in time. The service does
# recover with a retry budget, with a circuit breaker, or without retries:
#
#     foretell sweep scenarios/services/retry-storm.yaml
#
# EXPECTED: fail
name: A retry storm
question: Does a service recover from five slow seconds if its clients retry?
duration: 60s
nodes:
  api:
    model: queueing/station
    params: { servers: 4, service: exponential(10ms) }
network:
  latency: 1ms
clients:
  users:
    target: api
    arrivals: poisson(240/s)
    operations: { request: 100% }
    timeout: 200ms
    attempts: 4
faults:
  - { at: 10s, for: 5s, slow: api, by: 3 }
expect:
  - recovers(users) within 15s
sweep:
  clients ask:
    once: { clients.users.attempts: 1 }
    four times: {}
    four times, breaker: { clients.users.breaker: 'share(50%, open=5s)' }
    four times, budget: { clients.users.budget: share(10%) }
