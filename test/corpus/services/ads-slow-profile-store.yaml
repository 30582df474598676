# Command: run
# Answer: PASS
# Because: The 30 ms timeout and the fallback cap a bid near 33 ms; the CPU is at 10000/s x 2 ms = 20 of 40 cores.
question: Do bids meet the exchange's deadline when the profile store is 20 times slower?
nodes:
  bidder:
    model: service
    count: 5
    params: { cores: 8, operations: { bid: [ call profiles, compute 2ms ] } }
    calls:
      profiles: { timeout: 30ms, attempts: 1, fallback: value(null) }
  profiles: { model: service, count: 3, params: { operations: [ "wait lognormal(p50=3ms, p99=15ms)" ] } }
clients:
  exchange: { target: bidder, arrivals: poisson(10000/s), timeout: 100ms }
faults:
  - { at: 20s, for: 30s, slow: profiles, by: 20 }
expect:
  - p99(exchange) < 60ms in every 10s
  - availability(exchange) > 99.9%
