duration: 20MS
nodes: { db: { model: consensus/raft, count: 5 } }
