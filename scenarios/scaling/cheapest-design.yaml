# yaml-language-server: $schema=../foretell.schema.json
#
# The load needs four busy cores. Each node has a price of its own, and each core adds to it. A few large nodes share
# their queues better than many small ones, but they lose more capacity when one of them fails. Find the cheapest
# design, first without a failure and then with one:
#
#     foretell size scenarios/scaling/cheapest-design.yaml --vary nodes.api.count=1..12 --vary nodes.api.params.cores=1,2,4,8
#     foretell size scenarios/scaling/cheapest-design.yaml --vary nodes.api.count=1..12 --vary nodes.api.params.cores=1,2,4,8 --surviving "crash(api/1)"
name: The cheapest design
question: Which number and size of nodes meets the SLO at the lowest cost?
duration: 25s
warmUp: 5s
runs: 5
nodes:
  api:
    model: service
    count: 4
    params: { cores: 4, operations: [compute exponential(20ms)] }
    price: { node: $0.02/h, core: $0.04/h }
clients:
  users:
    target: api
    arrivals: poisson(200/s)
    attempts: 2
expect:
  - p99(users) < 150ms
  - cost < $600/month
