# yaml-language-server: $schema=../foretell.schema.json
#
# The Raft dissertation (§9.2) examines how often the first vote after a crash is split. This depends only on x, the
# ratio of the one-way latency to the range of election timeouts. The latency is 5 ms here, and each node group is named
# after its x in percent. After the crash, four servers remain and three votes are needed. The vote is split if two more
# servers time out before the first candidate's request arrives. The probability is 6x^2 - 8x^3 + 3x^4 (spacing of
# uniform order statistics). For the six groups, this gives 0.06 %, 1.4 %, 5.2 %, 18 %, 35 % and 69 %. A test compares
# the simulation with these values.
name: Chance of a split vote against latency over timeout range
question: How large must the range of election timeouts be, relative to latency, to avoid split votes?
duration: 1000s
runs: 4
nodes:
  ratio-1pct: { model: consensus/raft, count: 5, disk: { sync: 0ms }, params: { electionTimeout: "uniform(150ms, 650ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  ratio-5pct: { model: consensus/raft, count: 5, disk: { sync: 0ms }, params: { electionTimeout: "uniform(150ms, 250ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  ratio-10pct: { model: consensus/raft, count: 5, disk: { sync: 0ms }, params: { electionTimeout: "uniform(150ms, 200ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  ratio-20pct: { model: consensus/raft, count: 5, disk: { sync: 0ms }, params: { electionTimeout: "uniform(150ms, 175ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  ratio-30pct: { model: consensus/raft, count: 5, disk: { sync: 0ms }, params: { electionTimeout: "uniform(150ms, 166.6667ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  ratio-50pct: { model: consensus/raft, count: 5, disk: { sync: 0ms }, params: { electionTimeout: "uniform(150ms, 160ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
network:
  latency: 5ms
faults:
  - { at: 4s, every: 4s, until: 990s, for: 3s, crash: leader(ratio-1pct) }
  - { at: 4s, every: 4s, until: 990s, for: 3s, crash: leader(ratio-5pct) }
  - { at: 4s, every: 4s, until: 990s, for: 3s, crash: leader(ratio-10pct) }
  - { at: 4s, every: 4s, until: 990s, for: 3s, crash: leader(ratio-20pct) }
  - { at: 4s, every: 4s, until: 990s, for: 3s, crash: leader(ratio-30pct) }
  - { at: 4s, every: 4s, until: 990s, for: 3s, crash: leader(ratio-50pct) }
report: [ measures ]
