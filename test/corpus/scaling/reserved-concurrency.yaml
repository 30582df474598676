# Command: size --vary nodes.lambda.params.maxConcurrency=50..150
# Answer: 64..66
# Because: By Erlang B with 50 Erlang, 63 lose 1.09 % and 64 lose 0.84 %.
question: What reserved concurrency keeps throttling below 1 % for a Lambda with 250 calls/s of 200 ms?
nodes:
  lambda: { model: scaling/function, params: { upstream: handler, maxConcurrency: 100 } }
  handler:
    model: service
    count: 50
    lifecycle: { start: 400ms }
    params: { operations: [ wait exponential(200ms) ] }
clients:
  callers: { target: lambda, arrivals: poisson(250/s) }
expect:
  - error-rate(callers) < 1%
