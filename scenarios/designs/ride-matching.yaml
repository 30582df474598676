# yaml-language-server: $schema=../foretell.schema.json
#
# A matcher holds a lock while it reads positions, computes a route and stores the trip, so that no driver gets two riders. That
# takes about 60 ms, so one lock allows 1 / 60 ms = 17 matches per second. After a concert, one cell of the map receives 25 of
# the city's 50 requests per second. A lock per cell falls behind by 8 riders per second. With a lock per driver, the same
# requests spread over the 500 drivers near the stadium, and each lock is busy for 25/s × 60 ms / 500 = 0.3 % of the time.
#
#     foretell sweep scenarios/designs/ride-matching.yaml
name: Ride matching
question: When a stadium empties, should matchers lock the driver or the driver's cell of the map?
nodes:
  matchers:
    model: service
    count: 3
    params:
      cores: 2
      operations:
        - with lock(locks): [ call positions.read, compute 5ms, call routes, call trips.write ]
  locks: { model: coordination/locks }
  positions: { model: caching/cache, params: { hitRatio: 100%, threads: 1, service: 50us } }
  routes: { model: service, params: { operations: [ "wait lognormal(mean=45ms, sd=15ms)" ] } }
  trips: { model: database, params: { cores: 4, service: 2ms } }
network: { latency: 0.5ms }
clients:
  drivers: # 2,000 drivers report their position every 4 s, without a lock
    { target: positions, arrivals: poisson(500/s), keys: uniform(2000), operations: { write: 100% } }
  riders:
    target: matchers
    balance: random
    arrivals: poisson(50/s)
    keys: hot(2000, 500, 50%) # the key names the lock: 2,000 drivers, 500 of them near the stadium
    operations: { match: 100% }
    timeout: 30s
expect:
  - p99(riders) < 1s
  - p99(drivers) < 50ms
  - mutual-exclusion(locks)
sweep:
  lock:
    per driver: {}
    per cell: { clients.riders.keys: "hot(100, 1, 50%)" } # 100 cells, one with the stadium
