# yaml-language-server: $schema=../foretell.schema.json
#
# Garnett, Mandelbaum and Reiman, Designing a Call Center with Impatient Customers, MSOM 4(3), 2002, table 1: 48 calls
# per minute, of a minute each, 50 agents, and callers who hang up after 2 minutes on average (Erlang-A). 3.1 % hang up;
# the mean wait is 3.7 s, the 90th percentile 12.5 s, and agents are busy 93 % of the time. Without impatience
# (Erlang-C) the mean wait would be 20.8 s and its 90th percentile 58 s. A plan that ignores impatience has three agents
# too many.
#
# How many agents are needed so that fewer than 2 % hang up (theory: 1.9 % with 52, 2.5 % with 51):
#
#     foretell size scenarios/queueing/call-centre.yaml --vary nodes.agents.params.servers=40..60 --slo "dropped(agents) < 2%" --set "expect=[]"
#
# Waits and abandonment for each number of agents, with theory in rows.csv:
#
#     foretell sweep scenarios/queueing/call-centre.yaml --set nodes.agents.params.servers=40..60:11
name: A call centre with impatient callers
question: How many agents are needed so that few callers hang up?
duration: 8h
warmUp: 10min
runs: 20
nodes:
  agents: { model: queueing/station, params: { servers: 50, service: exponential(1min), queueTimeout: exponential(2min) } }
network:
  latency: 0ms
clients:
  callers: { target: agents, arrivals: poisson(48/min), operations: { request: 100% }, timeout: 1h, history: false }
# The published 3.1 %, 3.7 s, 12.5 s and 93 %.
expect:
  - dropped(agents) > 2.5%
  - dropped(agents) < 3.7%
  - mean(agents.wait) > 3s
  - mean(agents.wait) < 4.4s
  - p90(agents.wait) < 15s
  - utilisation(agents) < 94%
report: [ sizing, latency-against-load, latency-percentiles, stations-over-time ]
