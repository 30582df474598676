#!/usr/bin/env bash
# PostgreSQL 18: the change feed and the replicas have a new row before the primary shows it
#
# Guess:   a change feed (logical replication, as Debezium reads it) tells of rows that are committed, and a replica is
#          behind the primary. So whoever hears of order 7 there finds it on the primary.
# Instead: with a synchronous standby 15 ms away, the primary did not have it yet in 95 to 100 of 100 cases. An UPDATE
#          of the row then changes nothing, without an error. While the standby hangs this lasts: after 5 s the feed and
#          another replica had the row, the primary did not (3 of 3).
# Why:     a commit is first written to the log, which the feed and all replicas read at once. Then the primary waits
#          for its synchronous standby, and only after that it shows the row (comment in RecordTransactionCommit,
#          src/backend/access/transam/xact.c: "still show as running in the procarray"). NOTIFY comes after that.
# Version: postgresql 18.6 (conda-forge), pg 8.23.1 (npm)
# Design:  let the event carry what its reader needs. If he has to look it up, "not there" means "ask again", not
#          "deleted". `synchronized_standby_slots` for the feed helps only partly (0 to 40 of 100 in six rounds). In a
#          model, replicas and feeds get a change when it is in the log, the primary's readers one round trip later.
set -euo pipefail
for tool in micromamba node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work" 2>/dev/null || { sleep 3; rm -rf "$work"; }' EXIT # the servers may still be ending
micromamba create -y -q -p "$work/env" -c conda-forge postgresql=18.6 >/dev/null
cd "$work"; echo '{"private":true}' >package.json; npm install --silent --no-fund --no-audit pg@8.23.1
chmod 755 .; mkdir -m 777 data # for the user "nobody", if this runs as root

cat >run.js <<'JS'
const fs = require('fs');
const net = require('net');
const { spawn, spawnSync } = require('child_process');
const { Client } = require('pg');
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
const ROWS = 100;

// PostgreSQL refuses to run as root, so it then runs as "nobody".
const as = { cwd: 'data', ...(process.getuid() ? {} : { uid: 65534, gid: 65534 }) };
const bin = (program) => `${process.cwd()}/env/bin/${program}`;
const children = [];
process.on('exit', () => children.forEach((c) => c.kill('SIGQUIT')));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));
const start = (program, options) => {
  const child = spawn(bin(program), options, { ...as, stdio: ['ignore', 'pipe', 'ignore'] });
  children.push(child);
  return child;
};
const run = (program, options) => {
  const { status, stderr } = spawnSync(bin(program), options, as);
  if (status) throw new Error(`${program}: ${stderr}`);
};
const listen = (onConnection) =>
  new Promise((r) => { const s = net.createServer(onConnection).listen(0, '127.0.0.1', () => r(s)); });

async function server(directory, settings) {
  const s = await listen();
  const { port } = s.address();
  await new Promise((r) => s.close(r));
  const all = { listen_addresses: '127.0.0.1', unix_socket_directories: '', port, ...settings };
  start('postgres', ['-D', directory, ...Object.entries(all).flatMap(([name, value]) => ['-c', `${name}=${value}`])]);
  return port;
}
async function connect(port) {
  for (;; await sleep(300)) {
    const client = new Client({ host: '127.0.0.1', port, user: 'postgres', database: 'postgres' });
    client.on('error', () => {});
    if (await client.connect().then(() => true, () => false)) return client;
  }
}

// Connections through this take 15 ms each way, as to another data centre.
const farAway = (port) => (a) => {
  const b = net.connect(port, '127.0.0.1');
  for (const [from, to] of [[a, b], [b, a]]) {
    from.on('data', (data) => setTimeout(() => to.destroyed || to.write(data), 15));
    from.on('error', () => {}).on('close', () => setTimeout(() => to.destroy(), 15));
  }
};

(async () => {
  run('initdb', ['-D', 'a', '-U', 'postgres', '-A', 'trust', '--no-sync']);
  const primary = await server('a', { wal_level: 'logical', synchronous_standby_names: 'far' });
  const writer = await connect(primary);
  await writer.query('SET synchronous_commit = local');
  await writer.query('CREATE TABLE orders (id int PRIMARY KEY)');
  const login = ['-h', '127.0.0.1', '-p', primary, '-U', 'postgres'];
  const replica = (name, port) => {
    run('pg_basebackup', [...login, '-D', name, '-R', '-c', 'fast', '--no-sync']);
    return server(name, { primary_conninfo: `host=127.0.0.1 port=${port} user=postgres application_name=${name}` });
  };
  await replica('far', (await listen(farAway(primary))).address().port);
  const near = await connect(await replica('near', primary));
  const reader = await connect(primary);
  const { rows: [{ server_version: version }] } = await reader.query('SHOW server_version');
  console.log(`PostgreSQL ${version}, ${ROWS} new rows each. Not to be found on the primary when`);

  await writer.query("SELECT pg_create_logical_replication_slot('feed', 'test_decoding')");
  const feed = start('pg_recvlogical', [...login, '-d', 'postgres', '--slot=feed', '--start', '-f', '-', '-F', '0']);
  const listener = await connect(primary);
  await listener.query('LISTEN orders');

  const missing = {};
  let last = Promise.resolve();
  const lookUp = (from, id) => {
    last = last.then(async () => {
      const { rowCount } = await reader.query('SELECT 1 FROM orders WHERE id = $1', [id]);
      if (!rowCount) missing[from]++;
    });
    return last;
  };
  feed.stdout.on('data', (text) => {
    for (const [, id] of `${text}`.matchAll(/INSERT: id\[integer\]:(\d+)/g)) lookUp('feed', id);
  });
  listener.on('notification', ({ payload }) => lookUp('notify', payload));
  let newest = 0;
  (async () => {
    for (;;) {
      const { rows: [{ id }] } = await near.query('SELECT max(id) AS id FROM orders');
      if (id > newest) await lookUp('replica', (newest = id));
    }
  })();

  const round = async (mode, first) => {
    Object.assign(missing, { feed: 0, replica: 0, notify: 0 });
    await writer.query(`SET synchronous_commit = ${mode}`);
    for (let id = first; id < first + ROWS; id++, await sleep(20)) {
      await writer.query(`BEGIN; INSERT INTO orders VALUES (${id}); NOTIFY orders, '${id}'; COMMIT`);
    }
    await sleep(2000);
    await last;
    const { feed: told, replica: shown, notify: notified } = missing;
    console.log(`  the feed tells of them ${told}, a replica shows them ${shown}, NOTIFY tells ${notified} (commit: ${mode})`);
    return { ...missing };
  };
  const local = await round('local', 1);
  const on = await round('on', 1 + ROWS);
  const same = on.feed > ROWS / 2 && on.replica > ROWS / 2 && on.notify === 0 && local.feed < ROWS / 4;
  console.log(same ? 'as described' : 'CHANGED');
  process.exit(same ? 0 : 1);
})();
JS
node run.js
