about: "PBFT with one twin among four nodes: any two quorums share an honest node, and a new view keeps what may have been committed."
mutants:
  - name: PBFT uses quorums of 2f
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.2'
    file: models/consensus/pbft/types.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: "Math.ceil((nodes + toleratedOf(nodes) + 1) / 2)"
    replace: "2 * toleratedOf(nodes)"
    foundBy: [agreement, linearizable(app)]
  - name: a view change of PBFT forgets a prepared request that the node has not executed
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.4'
    file: models/consensus/pbft/view-change.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: "[...state.prepared.values()]"
    replace: "[...state.prepared.values()].filter(({ slot }) => slot <= state.decided.length)"
    foundBy: [agreement, linearizable(app)]
  - name: a backup of PBFT accepts a second pre-prepare for a slot
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.2'
    file: models/consensus/pbft/normal.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: "if (state.log.get(slot)?.command === undefined) accept"
    replace: "accept"
    foundBy: [agreement, linearizable(app)]
  - name: PBFT counts votes without comparing their digests
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.2'
    file: models/consensus/pbft/normal.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: "if (isSameCommand(vote, command)) matching++"
    replace: "if (vote && command) matching++"
    foundBy: [agreement, linearizable(app)]
  - name: PBFT executes a request as soon as it is prepared
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.2'
    file: models/consensus/pbft/normal.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: " && hasQuorum(entry.commits, command, ctx)"
    replace: ""
    foundBy: [agreement, linearizable(app)]
  - name: a new view of PBFT begins with 2f view changes
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.4'
    file: models/consensus/pbft/view-change.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: "const quorum = quorumOf(ctx.members.length);"
    replace: "const quorum = quorumOf(ctx.members.length) - 1;"
    foundBy: [agreement, linearizable(app)]
  # A hunt misses this one in 2,000 seeds.
  - name: a new view of PBFT ignores the stable checkpoints of other nodes
    source: 'Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, §4.4'
    file: models/consensus/pbft/view-change.ts
    scenario: scenarios/consensus/pbft-hunt.yaml
    find: "for (const { stable } of proofs) stabilise(state, stable);"
    replace: ""
    test: test/models/consensus/pbft.test.ts
    foundBy: [a new view begins after the latest stable checkpoint]
