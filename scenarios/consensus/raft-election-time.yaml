# yaml-language-server: $schema=../foretell.schema.json
#
# This scenario reproduces Fig. 16 of the Raft paper (§9.3). Clusters with different ranges of election timeouts lose
# their leader repeatedly, and pre-vote is off. The paper reports a median downtime of 287 ms with a range of 5 ms. With
# a range of 50 ms, it reports a maximum of 513 ms in 1,000 elections. The simulation matches these results if a vote
# request takes 1 ms to persist and 1 to 2 ms to send. (The paper's broadcast time of 15 ms consists mostly of disk
# writes after the vote is decided.) With a smaller range, split votes delay the election for seconds, as in the paper.
name: Time to elect a leader against timeout spread
question: How large must the range of election timeouts be to replace a crashed leader quickly?
duration: 500s
runs: 4
nodes:
  spread-5ms: { model: consensus/raft, count: 5, disk: { sync: 1ms }, params: { electionTimeout: "uniform(150ms, 155ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  spread-10ms: { model: consensus/raft, count: 5, disk: { sync: 1ms }, params: { electionTimeout: "uniform(150ms, 160ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  spread-25ms: { model: consensus/raft, count: 5, disk: { sync: 1ms }, params: { electionTimeout: "uniform(150ms, 175ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  spread-50ms: { model: consensus/raft, count: 5, disk: { sync: 1ms }, params: { electionTimeout: "uniform(150ms, 200ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
  spread-150ms: { model: consensus/raft, count: 5, disk: { sync: 1ms }, params: { electionTimeout: "uniform(150ms, 300ms)", heartbeat: 75ms, lease: 100ms, preVote: false } }
network:
  latency: uniform(1ms, 2ms)
faults:
  - { at: 4s, every: 4s, until: 490s, for: 3s, crash: leader(spread-5ms) }
  - { at: 4s, every: 4s, until: 490s, for: 3s, crash: leader(spread-10ms) }
  - { at: 3s, every: 2s, until: 490s, for: 1s, crash: leader(spread-25ms) }
  - { at: 3s, every: 2s, until: 490s, for: 1s, crash: leader(spread-50ms) }
  - { at: 3s, every: 2s, until: 490s, for: 1s, crash: leader(spread-150ms) }
expect:
  - invariant(spread-5ms.election-safety)
  - invariant(spread-150ms.election-safety)
report: [ measures ]
