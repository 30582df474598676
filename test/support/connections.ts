/** Small systems with pools and with sessions, for the tests of the commands. */

export const POOLS = `duration: 10s
warmUp: 1s
nodes:
  api:
    model: service
    count: 2
    params: { cores: 2, operations: [compute 0.2ms, call db] }
    calls: { db: { connection: postgres(idle=0s), limit: pool(20) } }
  db: { model: database, params: { cores: 4, service: 0.5ms } }
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(1000), balance: round-robin }
`;

/** The sessions of `users` send and receive, and those of `readers` only receive. */
export const CHAT = `duration: 10s
warmUp: 1s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gateways, balance: least-connections } }
  gateways:
    model: service
    count: 3
    connections: { max: 400 }
    params:
      cores: 1
      operations:
        connect: [compute 0.2ms, call db.read]
        send: [compute 0.1ms, call db.write, push users via redis, push readers]
  redis: { model: caching/cache, params: { service: 0.5ms } }
  db: { model: database, params: { cores: 4, service: 0.5ms } }
clients:
  users: { target: lb, sessions: 300, like: socket.io, keys: zipf(20, 1), arrivals: poisson(100/s), operations: { send: 100% } }
  readers: { target: lb, sessions: 600, keys: uniform(10), connection: websocket-tls }
`;

export const LISTENERS = `duration: 5s
nodes:
  gateways: { model: service, count: 3, connections: { max: 100 }, params: { cores: 1 } }
clients:
  users: { target: gateways, sessions: 200 }
expect:
  - mean(users.connected) > 99.9%
`;
