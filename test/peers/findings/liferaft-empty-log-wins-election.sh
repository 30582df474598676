#!/usr/bin/env bash
# @markwylde/liferaft 1.4.0: a node with an empty log wins an election against a node with committed commands
#
# Guess:   a node that lacks a committed command cannot become the leader, least of all one that lacks every command.
# Instead: a node that has missed one of two commands gets no vote. A node that has missed both becomes the leader.
# Why:     an empty log reports the node's current term as the term of its last entry, so it looks like the newest log.
# Version: @markwylde/liferaft 1.4.0, with memdown 6.1.1 (npm)
# Output:  c has missed 1 of 2 commands: the leader is b, which has committed [first,second]
#          c has missed 2 of 2 commands: the leader is c, which has committed []
# Design:  test a Raft library with a node that is cut off from the start.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --ignore-scripts --prefix . @markwylde/liferaft@1.4.0 memdown@6.1.1

cat >run.mjs <<'JS'
import { setTimeout as sleep } from 'node:timers/promises';
import Raft from '@markwylde/liferaft';
import Log from '@markwylde/liferaft/log.js';
import adapter from 'memdown';

async function trial(missed) {
  // The script starts each election itself.
  const options = { Log, adapter, 'election min': 60_000, 'election max': 60_000 };
  const nodes = ['a', 'b', 'c'].map((address) => new Raft(address, { ...options }));
  let isolated;
  // The library leaves the transport to its user.
  function send(from, to, packet) {
    if (!packet || from === isolated || to === isolated) return;
    const reply = async (response) => packet.type !== 'error' && send(to, from, await response);
    setTimeout((text) => to.emit('data', JSON.parse(text), reply), 1, JSON.stringify(packet));
  }
  const committed = nodes.map((node) => {
    const commands = new Set();
    node.on('commit', (command) => commands.add(command));
    for (const peer of nodes) node.join(peer.address, (packet) => send(node, peer, packet));
    return commands;
  });
  const [a, b, c] = nodes;
  const settled = (work) => work.then(() => sleep(500));
  await settled(a.promote());
  if (missed === 2) isolated = c;
  await settled(a.command('first'));
  isolated = c;
  await settled(a.command('second'));
  isolated = a;
  await settled(c.promote());
  if (c.state !== Raft.LEADER) await settled(b.promote());
  const leader = [b, c].find(({ state }) => state === Raft.LEADER);
  const commands = [...committed[nodes.indexOf(leader)]];
  console.log(`c has missed ${missed} of 2 commands: the leader is ${leader.address}, which has committed [${commands}]`);
  return commands.length;
}

const same = [await trial(1), await trial(2)].join() === '2,0';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
timeout 60 node run.mjs
