#!/usr/bin/env bash
# @markwylde/liferaft 1.4.0: after a partition, the former leader commits a command that no other node has
#
# Guess:   all nodes commit the same commands. What an isolated leader has accepted is discarded when it returns.
# Instead: it commits its own command in place of the one that the majority has committed.
# Why:     a follower compares only the index of the leader's last entry with its own, and not the term, as section 5.3 of
#          the Raft paper requires. It then commits up to the leader's index.
# Version: @markwylde/liferaft 1.4.0, with memdown 6.1.1 (npm)
# Output:  without a command at the isolated leader, the nodes commit: majority; majority; majority
#          with a command at the isolated leader, the nodes commit: majority; majority; minority
# Design:  test a Raft library with requests on both sides of a partition, and compare the nodes afterwards.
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

async function trial(hasCommand) {
  const options = { Log, adapter, 'election min': 400, 'election max': 800 };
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
  const leader = () => sleep(1500).then(() => nodes.find((each) => each !== isolated && each.state === Raft.LEADER) ?? leader());
  isolated = await leader();
  if (hasCommand) await isolated.command('minority');
  await (await leader()).command('majority');
  await sleep(300);
  isolated = undefined;
  await sleep(1500);
  const result = committed.map((commands) => [...commands].join()).sort().join('; ');
  console.log(`${hasCommand ? 'with' : 'without'} a command at the isolated leader, the nodes commit: ${result}`);
  return result;
}

const same = [await trial(false), await trial(true)].join() === 'majority; majority; majority,majority; majority; minority';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
timeout 60 node run.mjs
