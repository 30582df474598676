# Command: run --no-advice
# Answer: FAIL
# Because: back fails 50 %. mid makes 1.5 attempts and fails 25 %; front makes 1.25 and fails 6.25 %. 40/s -> mid 50/s -> back 75/s,
#   amplification 1.875. back cores 75 x 5ms = 37.5 %, queue about 0. spare is idle: 0/s and 0 %, so the last bound fails too.
# Corrected: Answer unchanged; error-rate of an edge counts calls after retries, not attempts (6.25 %, not 25 %).
duration: 60s
nodes:
  front:
    model: service
    params: { operations: [ call mid ] }
    calls: { mid: { attempts: 2, backoff: constant(10ms) } }
  mid:
    model: service
    params: { operations: [ call back ] }
    calls: { back: { attempts: 2, backoff: constant(10ms) } }
  back: { model: service, params: { cores: 1, operations: [ compute 5ms, fail 50% ] } }
  spare: { model: service, params: { cores: 1, operations: [ compute 5ms ] } }
clients:
  users: { target: front, arrivals: poisson(40/s) }
expect:
  - amplification(back) < 1.5
  - attempts(mid -> back) < 1.6
  - error-rate(front -> mid) < 30%
  - request-rate(spare) < 1/s
  - utilisation(spare.cores) > 10%
