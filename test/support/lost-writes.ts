/** A database that passes a normal run, and loses an acknowledged write in a failover. */
export const LOST_WRITES = `duration: 10s
nodes:
  db: { model: database, count: 3, params: { replication: async, failoverAfter: 1s } }
clients:
  app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% } }
expect:
  - linearizable(app)
`;
