# Command: size --vary nodes.match.count=2..12 --surviving crash(match/1)
# Answer: 6
# Because: 850/s x 10 ms = 8.5 cores need five live two-core nodes, plus the one that is lost.
question: How many matchmaking servers meet the SLO with one of them down?
nodes:
  lb: { model: load-balancer, params: { upstream: match, attempts: 2 } }
  match: { model: service, count: 4, params: { cores: 2, operations: [ compute 10ms ] } }
clients:
  players: { target: lb, arrivals: poisson(850/s), timeout: 2s }
expect:
  - p95(players) < 200ms
