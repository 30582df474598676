#!/usr/bin/env bash
# RabbitMQ 4.2: a consumer's death deletes messages from a bounded queue, although another consumer is idle
#
# Guess:   unacknowledged messages are safe: if their consumer dies, the next one gets them. A length limit drops
#          messages only when a publisher adds to a queue whose consumers cannot keep up.
# Instead: a classic queue with x-max-length 10 is empty, one consumer holds 50 messages, a second one is idle and has
#          no prefetch limit. The first dies: the second gets the last 10, and 40 are deleted. Nothing was published.
# Why:     the limit counts only ready messages. Returned ones become ready all at once, and the queue drops its head
#          (the default) before it offers them to consumers. A quorum queue offers them first.
# Version: rabbitmq-server 4.2.5 (conda-forge), amqplib 2.4.4 (npm); 3.10.8 does the same
# Design:  keep the prefetch well below the length limit, or use x-overflow: reject-publish, or set a dead-letter exchange.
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

async function consumer(queue) {
  const connection = await connect();
  connection.on('error', () => {});
  const got = [];
  await (await connection.createChannel()).consume(queue, (m) => m && got.push(+m.content));
  return { got, die: () => connection.connection.stream.destroy() };
}

(async () => {
  const channel = await (await connect()).createConfirmChannel();
  let changed = false;
  for (const [type, expected] of [['classic', 10], ['quorum', 50]]) {
    await channel.assertQueue(type, { arguments: { 'x-queue-type': type, 'x-max-length': 10 } });
    const first = await consumer(type);
    for (let i = 1; i <= 50; i++) {
      channel.sendToQueue(type, Buffer.from(`${i}`), { persistent: true });
      await channel.waitForConfirms();
    }
    const second = await consumer(type);
    await sleep(1000);
    first.die();
    await sleep(3000);
    const { messageCount } = await channel.checkQueue(type);
    console.log(`${type}: the dead consumer held ${first.got.length}, the idle one got ${second.got.length}, ${messageCount} are left`);
    changed ||= first.got.length !== 50 || second.got.length !== expected || messageCount !== 0;
  }
  console.log(changed ? 'CHANGED' : 'as described');
  process.exit(changed ? 1 : 0);
})();
JS
node run.js "$port"
