# Command: run
# Answer: FAIL
# Because: 400/s x 300 ms = 120 erlangs on a concurrency of 100: Erlang B throttles about 20 %.
question: Is a reserved concurrency of 100 enough for the thumbnail function?
nodes:
  lambda: { model: scaling/function, params: { upstream: resize, maxConcurrency: 100 } }
  resize:
    model: service
    count: 100
    lifecycle: { start: 500ms }
    params: { operations: [ wait 100ms, compute exponential(200ms) ] }
clients:
  uploads: { target: lambda, arrivals: poisson(400/s), timeout: 10s }
expect:
  - error-rate(uploads) < 1%
