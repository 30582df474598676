# Command: run --no-advice
# Answer: FAIL
# Because: 40/s. pay is down 10-15 s and 30-40 s. Then each call makes 3 attempts (120/s, 100 % errors), otherwise 1
#   (40/s, 0 %). Overall: 1.5 attempts, 60/s, 50 % of attempts and 25 % of calls fail. api cores 40 x 5ms / 2 = 10 %.
#   pay cores 40 % while up, 30 % overall. Latency 16 ms. No queue. Only the first bound fails.
duration: 60s
nodes:
  api:
    model: service
    params: { cores: 2, operations: [ compute 5ms, call pay ] }
    calls: { pay: { timeout: 50ms, attempts: 3, backoff: constant(10ms) } }
  pay: { model: service, params: { cores: 1, operations: [ compute 10ms ] } }
clients:
  users: { target: api, arrivals: constant(40/s) }
faults:
  - { at: 10s, for: 5s, crash: pay }
  - { at: 30s, for: 10s, crash: pay }
expect:
  - attempts(api -> pay) < 2 during faults
  - attempts(api -> pay) < 2
  - rate(api -> pay) < 70/s
  - error-rate(api -> pay) < 60%
  - amplification(pay) < 2
