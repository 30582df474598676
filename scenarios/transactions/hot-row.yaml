# yaml-language-server: $schema=../foretell.schema.json
#
# Each "like" increments a counter, and holds the row's lock until the commit is on disk. One row therefore handles only
# one increment at a time, however many cores there are. Splitting the counter over several rows raises the throughput,
# but a reader then has to sum the rows.
#
#     foretell sweep scenarios/transactions/hot-row.yaml
name: A hot row against split counters
question: How many increments per second can one counter sustain, and how much does splitting it help?
duration: 3s
warmUp: 500ms
runs: 3
nodes:
  db: { model: transactions/store, params: { isolation: read-committed, roundTrip: 2ms }, disk: { sync: 1ms } }
clients:
  fans: { count: 32, target: db, arrivals: closed(think=1ms), keys: uniform(1), transactions: { like: increment } }
sweep:
  counter:
    one row: {}
    4 rows: { clients.fans.transactions.like: increment(4) }
    16 rows: { clients.fans.transactions.like: increment(16) }
    64 rows: { clients.fans.transactions.like: increment(64) }
expect:
  - aborted(fans) <= 0%
report: [throughput-by-variant]
