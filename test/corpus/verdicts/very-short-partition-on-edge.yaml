# Command: run --no-advice
# Answer: FAIL
# Because: 100/s. A 200 ms partition loses 20 of 3,000 calls: 0.67 % overall, 100 % during the fault, 20 % in the worst second.
#   The fallback keeps users at 100 %. Rate stays 100/s. store cores 100 x 4ms = 40 %, api 10 %. Latency 6 ms, 22 ms in the fault.
duration: 30s
nodes:
  api:
    model: service
    params: { cores: 1, operations: [ compute 1ms, call store ] }
    calls: { store: { timeout: 20ms, attempts: 1, fallback: value(null) } }
  store: { model: service, params: { cores: 1, operations: [ compute 4ms ] } }
clients:
  users: { target: api, arrivals: constant(100/s) }
faults:
  - { at: 10.4s, for: 200ms, partition: isolate(store) }
expect:
  - error-rate(api -> store) < 50% during faults
  - error-rate(api -> store) < 1%
  - error-rate(api -> store) < 30% in every 1s
  - rate(api -> store) > 80/s during faults
  - availability(users) > 99%
