# Command: run --no-advice
# Answer: FAIL
# Because: Clients keep the cached DNS address of a dead site until the TTL ends: checks withdraw it within 3s (2% of the run), but a 120s TTL keeps them there 60 to 100s of 160s.
duration: 160s
nodes:
  www: { model: regions/dns, count: 1, params: { upstream: [ east, west ], routing: failover, checkInterval: 1s, checkTimeout: 500ms, fall: 2, ttl: 120s } }
  east:
    model: service
    count: 2
    params: { cores: 4, threads: 200, operations: [ compute 5ms ] }
  west:
    model: service
    count: 2
    params: { cores: 4, threads: 200, operations: [ compute 5ms ] }
clients:
  users: { target: www, arrivals: "poisson(20/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1, count: 20 }
faults:
  - { at: 20s, crash: east }
expect:
  - availability(users) > 95%
