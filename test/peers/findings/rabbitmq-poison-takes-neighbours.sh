#!/usr/bin/env bash
# RabbitMQ 4.2: one bad message deletes its neighbours, and so do 21 clean restarts of a consumer
#
# Guess:   a quorum queue gives a message up after 20 failed deliveries (the default since 4.0). So a message
#          on which the consumer dies goes away at some time, and all others are processed.
# Instead: every message that the dying consumer merely held (its prefetch) is counted as failed too. With
#          prefetch 10, the 21st death deletes ten messages; nine of them no consumer ever began to work on.
#          Without a dead-letter exchange nothing tells of it: the queue is just shorter. It needs no crash
#          either: a consumer that cancels, closes its channel and its connection properly counts the same.
# Why:     the broker counts how often a message came back, not why. It cannot know which one was being
#          worked on. Returned messages go to the front, so the next consumer holds the same ten again.
# Version: rabbitmq-server 4.2.5 (conda-forge), amqplib 2.4.4 (npm)
# Design:  always set a dead-letter exchange on quorum queues. Keep the prefetch small where a message can
#          kill its consumer or takes longer than consumers live. In a model, count returns for each message
#          that was held, not for the one that failed.
set -euo pipefail
for tool in micromamba node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d); server=
cleanup() {
  if [ -n "$server" ]; then
    kill -9 -- "-$server" 2>/dev/null || true
    wait "$server" 2>/dev/null || true
    kill "$mapper" 2>/dev/null || true
  fi
  rm -rf "$work"
}
trap cleanup EXIT
micromamba create -y -q -p "$work/env" -c conda-forge rabbitmq-server=4.2.5 >/dev/null
cd "$work"; echo '{"private":true}' >package.json; npm install --silent --no-fund --no-audit amqplib@2.4.4

read -r port dist epmd < <(node -e '
const s = [0, 0, 0].map(() => require("net").createServer().listen(0, "127.0.0.1"));
setTimeout(() => { console.log(s.map((x) => x.address().port).join(" ")); s.forEach((x) => x.close()); }, 100)')
echo '[].' >plugins
"$work"/env/lib/erlang/erts-*/bin/epmd -port "$epmd" >/dev/null 2>&1 & # else the server leaves one behind
mapper=$!
set -m
env PATH="$work/env/bin:$PATH" HOME="$work" RABBITMQ_NODENAME="finding$port@localhost" RABBITMQ_NODE_PORT="$port" \
  RABBITMQ_NODE_IP_ADDRESS=127.0.0.1 RABBITMQ_DIST_PORT="$dist" ERL_EPMD_PORT="$epmd" RABBITMQ_MNESIA_BASE="$work/db" \
  RABBITMQ_LOG_BASE="$work/log" RABBITMQ_ENABLED_PLUGINS_FILE="$work/plugins" RABBITMQ_CONFIG_FILE="$work/none" \
  rabbitmq-server >server.log 2>&1 &
server=$!
set +m

cat >run.js <<'JS'
const amqp = require('amqplib');
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
const PREFETCH = 10;
const connect = async () => {
  for (let i = 0; ; i++) {
    try {
      return await amqp.connect(`amqp://guest:guest@127.0.0.1:${process.argv[2]}`);
    } catch (e) {
      if (i > 200) throw e;
      await sleep(300);
    }
  }
};

// A consumer takes what its prefetch allows, begins with the first message and ends without an answer.
async function consumerLife(queue, end) {
  const connection = await connect();
  connection.on('error', () => {});
  const channel = await connection.createChannel();
  await channel.prefetch(PREFETCH);
  const held = [];
  let full;
  const all = new Promise((r) => (full = r));
  const { consumerTag } = await channel.consume(queue, (m) => m && held.push(+m.content) === PREFETCH && full());
  await all;
  if (end === 'dies') connection.connection.stream.destroy();
  else {
    await channel.cancel(consumerTag);
    await channel.close();
    await connection.close();
  }
  return held;
}

(async () => {
  const main = await connect();
  console.log(`RabbitMQ ${main.connection.serverProperties.version}, 30 messages, prefetch ${PREFETCH}`);
  let changed = false;
  for (const end of ['dies', 'closes properly']) {
    const channel = await main.createConfirmChannel();
    const queue = `jobs, consumer ${end}`;
    await channel.assertQueue(queue, { arguments: { 'x-queue-type': 'quorum' } });
    for (let i = 1; i <= 30; i++) channel.sendToQueue(queue, Buffer.from(`${i}`), { persistent: true });
    await channel.waitForConfirms();
    const begun = new Set();
    for (let life = 1; life <= 21; life++) begun.add((await consumerLife(queue, end))[0]);
    // What is left? The messages are taken one by one; the queue may need a moment to take the last ones back.
    const left = [];
    for (let empty = 0; empty < 10; ) {
      const m = await channel.get(queue, { noAck: true });
      if (m) left.push(+m.content);
      else empty += 1, await sleep(100);
    }
    const gone = [...Array(30).keys()].map((i) => i + 1).filter((i) => !left.includes(i));
    console.log(`consumer ${end} 21 times: began only with message ${[...begun]}; deleted: ${gone.join(' ') || 'none'}`);
    changed ||= gone.length !== PREFETCH;
  }
  await main.close();
  console.log(changed ? 'CHANGED: not the ten messages that were held' : 'as described');
  process.exit(changed ? 1 : 0);
})();
JS
node run.js "$port"
