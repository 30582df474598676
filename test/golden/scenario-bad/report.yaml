nodes: { db: { model: consensus/raft, count: 5 } }
report: [dashbord, 5]
