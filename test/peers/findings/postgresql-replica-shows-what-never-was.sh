#!/usr/bin/env bash
# PostgreSQL 18: a replica shows states that the primary never had
#
# Guess:   a replica repeats what the primary did. What it shows is old, but the primary once showed just the same.
# Instead: a payment is written, then a visit. The replica shows the payment alone, the primary later the visit alone
#          (97 to 100 of 100 pairs). Two readers see the two in opposite orders, so no order is right for both.
# Why:     replicas show commits in the order of the log, the primary in the order in which they are done waiting. Here
#          the payment waits for a synchronous standby and the visit does not (`synchronous_commit = local`, meant
#          for unimportant writes). Known as a "long fork": Jepsen found it in 2025 in Amazon's
#          PostgreSQL. It is rare if all writes wait alike: with six writers at once, without a standby to wait for,
#          4, 2 and 0 such cases in 12 s each; with both kinds of writes 77, 49 and 84.
# Version: postgresql 18.6 (conda-forge), pg 8.23.1 (npm)
# Design:  do not compare what was read on a replica with what was read on the primary, and do not decide on both. Let
#          writes that belong together wait alike. In a model, a replica is not an old copy of the primary: give each
#          its own order of commits.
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
const PAIRS = 100;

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

// Connections through this take 50 ms each way, as to another data centre.
const farAway = (port) => (a) => {
  const b = net.connect(port, '127.0.0.1');
  for (const [from, to] of [[a, b], [b, a]]) {
    from.on('data', (data) => setTimeout(() => to.destroyed || to.write(data), 15));
    from.on('error', () => {}).on('close', () => setTimeout(() => to.destroy(), 50));
  }
};

(async () => {
  run('initdb', ['-D', 'a', '-U', 'postgres', '-A', 'trust', '--no-sync']);
  const primary = await server('a', { synchronous_standby_names: 'far' });
  const [payments, visits, reader] = [await connect(primary), await connect(primary), await connect(primary)];
  await visits.query('SET synchronous_commit = local');
  await visits.query('CREATE TABLE items (pair int, name text)');
  const login = ['-h', '127.0.0.1', '-p', primary, '-U', 'postgres'];
  const replica = (name, port) => {
    run('pg_basebackup', [...login, '-D', name, '-R', '-c', 'fast', '--no-sync']);
    return server(name, { primary_conninfo: `host=127.0.0.1 port=${port} user=postgres application_name=${name}` });
  };
  await replica('far', (await listen(farAway(primary))).address().port);
  const near = await connect(await replica('near', primary));
  const { rows: [{ server_version: version }] } = await reader.query('SHOW server_version');

  const look = async (client, pair) => {
    const { rows } = await client.query('SELECT name FROM items WHERE pair = $1 ORDER BY name', [pair]);
    return rows.map((r) => r.name).join(' and ');
  };
  const seen = {};
  for (let pair = 1; pair <= PAIRS; pair++) {
    const paid = payments.query(`INSERT INTO items VALUES (${pair}, 'payment')`);
    let onReplica;
    while (!(onReplica = await look(near, pair)));
    await visits.query(`INSERT INTO items VALUES (${pair}, 'visit')`);
    const onPrimary = await look(reader, pair);
    await paid;
    const both = `the replica shows ${onReplica}, then the primary shows ${onPrimary}`;
    seen[both] = (seen[both] ?? 0) + 1;
  }
  console.log(`PostgreSQL ${version}, ${PAIRS} pairs of a payment and a visit`);
  for (const [both, times] of Object.entries(seen)) console.log(`  ${times} times ${both}`);
  const same = seen['the replica shows payment, then the primary shows visit'] > PAIRS / 2;
  console.log(same ? 'as described' : 'CHANGED');
  process.exit(same ? 0 : 1);
})();
JS
node run.js
