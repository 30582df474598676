nodes:
  a: &a { model: consensus/raft }
  b: { <<: a, count: 3 }
