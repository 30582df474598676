# yaml-language-server: $schema=../foretell.schema.json
#
# 20,000 users hold a WebSocket each, in rooms of 200. A deploy replaces the gateways one at a time, so every user reconnects. A
# user who connects costs the database 4 ms, and the messages cost it 100/s × 2 ms = 0.2 of its 2 cores. It therefore has room
# for 1.8 ÷ 4 ms = 450 connections a second.
#
# A gateway that closes its 5,000 connections at once gives the database 5,000 ÷ 450/s = 11 s of work, and the messages of all
# users wait behind it. Closing them over 20 s makes 250 a second, and the database is 60 % busy. Each user is then away for
# about 1 s of the 110 s, and misses 1 % of the messages.
#
# Kubernetes does not wait for a pod that drains. Without `minReady`, all four gateways would drain together.
#
#     foretell sweep scenarios/designs/chat.yaml
#     foretell size scenarios/designs/chat.yaml --vary nodes.gateways.connections.drain=1s..20s
#     foretell size scenarios/designs/chat.yaml --vary nodes.gateways.count=1..8
name: Chat
question: How many gateways does a chat need, and how slowly must they be deployed?
duration: 110s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gateways, balance: least-connections, timeout: 30s } }
  gateways:
    model: service
    count: 4
    connections: { max: 8000, drain: 20s }
    lifecycle: { start: 0s, preStop: 1s }
    params:
      cores: 1 # an event loop
      operations:
        connect: [ compute 0.2ms, call history.read ] # checks the token, and loads the recent messages
        send: [ compute 0.1ms, call history.write, push users via redis ]
    calls: { history: { limit: pool(10), timeout: 30s } }
    versions: { v2: {} }
  history: { model: database, params: { cores: 2, service: { read: 4ms, write: 2ms } } }
  redis: { model: caching/cache }
  deploy:
    model: releases/rollout
    params: { group: gateways, version: v2, at: 5s, maxSurge: 1, maxUnavailable: 0, minReady: 20s }
clients:
  users:
    target: lb
    sessions: 20k
    like: socket.io
    keys: uniform(100) # the room of each user
    arrivals: poisson(100/s)
expect:
  - p95(users.delivery) < 250ms
  - p99(users.reconnect-time) < 3s
  - mean(users.missed) < 2%
sweep:
  connections:
    closed over 20 s: {}
    closed at once: { nodes.gateways.connections.drain: 0s }
