# yaml-language-server: $schema=../foretell.schema.json
#
# This example is from Garnett, Mandelbaum and Reiman, Designing a Call Center with Impatient Customers, MSOM 4(3),
# 2002, table 1. 50 agents receive 48 calls per minute, and a call lasts one minute on average. Waiting callers hang up
# after 2 minutes on average (Erlang-A). As a result, 3.1 % of the callers hang up, and the agents are busy 93 % of the
# time. The mean wait is 3.7 s, and its 90th percentile is 12.5 s. If callers never hung up (Erlang-C), these would be
# 20.8 s and 58 s. A plan based on Erlang-C therefore has three agents too many.
#
# To find how many agents keep hang-ups below 2 % (theory gives 1.9 % with 52 agents, and 2.5 % with 51):
#
#     foretell size scenarios/queueing/call-centre.yaml --vary nodes.agents.params.servers=40..60 --slo "dropped(agents) < 2%" --set "expect=[]"
#
# To chart waits and hang-ups for each number of agents (rows.csv includes the theoretical values):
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
  callers: { target: agents, arrivals: poisson(48/min), operations: { request: 100% }, history: false }
# These bounds check the published values: 3.1 %, 3.7 s, 12.5 s and 93 %.
expect:
  - dropped(agents) > 2.5%
  - dropped(agents) < 3.7%
  - mean(agents.wait) > 3s
  - mean(agents.wait) < 4.4s
  - p90(agents.wait) < 15s
  - utilisation(agents) < 94%
report: [ sizing, latency-against-load, latency-percentiles, dashboard ]
