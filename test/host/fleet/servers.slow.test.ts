/** Workers and commands on other kinds of Redis: a cluster, a replica, TLS, and servers that refuse them. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';
import { describe, expect, type TestContext, test } from 'vitest';
import { connect as connectFleet } from '../../../src/host/fleet/connect.js';
import { workersAt } from '../../../src/host/fleet/roster.js';
import { freePort, hasRedis, localFleet, SMALL, until } from './processes.js';

type Fleet = Awaited<ReturnType<typeof localFleet>>;

const RUN = ['run', 'small.yaml'];
const aloneIn = async ({ foretell }: Fleet) => (await foretell(...RUN, '--jobs', '1').ended).stdout;

async function expectToWork(fleet: Fleet, url: string) {
  const worker = fleet.workerOn(url);
  const { code, stdout, stderr } = await fleet.foretell(...RUN, '--on', url).ended;
  expect([code, stdout], stderr).toEqual([0, await aloneIn(fleet)]);
  expect(await worker.kill('SIGTERM')).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/completed [1-9]\d* runs/),
  });
}

const bothOn = ({ workerOn, foretell }: Fleet, url: string) => [workerOn(url), foretell(...RUN, '--on', url)];

async function expectRefused(processes: ReturnType<typeof bothOn>, message: RegExp) {
  for (const { ended } of processes) {
    const { code, stderr } = await ended;
    expect([code, stderr]).toEqual([64, expect.stringMatching(message)]);
    expect(stderr).not.toContain('secret');
  }
}

/** Starts three primaries, each with a third of the slots. */
async function clusterIn({ addServer }: Fleet, options = async () => '') {
  const addNode = async () => {
    const bus = await freePort();
    const own = `--cluster-enabled yes --cluster-port ${bus} --cluster-config-file ${bus}.conf --cluster-node-timeout 2000`;
    return { ...(await addServer(`${own} --repl-diskless-sync-delay 0 ${await options()}`.trim())), bus };
  };
  const nodes = [await addNode(), await addNode(), await addNode()];
  const slots = [0, 5000, 10_000, 16_384];
  for (const [i, { client }] of nodes.entries()) {
    await client.call('cluster', 'addslotsrange', slots[i]!, slots[i + 1]! - 1);
    await client.call('cluster', 'meet', '127.0.0.1', nodes[0]!.port, nodes[0]!.bus);
  }
  for (const { client } of nodes)
    await until(async () => (await client.cluster('INFO')).includes('state:ok'));
  return { nodes, addNode, ownerOf: (slot: number) => nodes[slots.findLastIndex((first) => first <= slot)]! };
}

/** Writes cert.pem and key.pem, with a self-signed certificate for localhost. */
async function certificateIn({ start, folder }: Fleet) {
  const args = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout key.pem -out cert.pem`;
  expect((await start('openssl', args.split(' ')).ended).code).toBe(0);
  return { cert: readFileSync(join(folder, 'cert.pem')), key: readFileSync(join(folder, 'key.pem')) };
}

const forward = (socket: Socket, port: number) =>
  pipeline(socket, connect(port, '127.0.0.1'), socket, () => {});

async function portOf(proxy: Server, { onTestFinished }: TestContext) {
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  return (proxy.address() as AddressInfo).port;
}

describe.skipIf(!hasRedis)('Redis Cluster', () => {
  test('a command and a worker work through any node', async (context) => {
    const fleet = await localFleet(SMALL, context);
    for (const { url } of (await clusterIn(fleet)).nodes) await expectToWork(fleet, url);
  });

  test('each worker is counted once', async (context) => {
    const fleet = await localFleet({}, context);
    const { nodes } = await clusterIn(fleet);
    const workers = nodes.map(({ url }) => fleet.workerOn(url));
    await until(() => workers.every(({ output }) => output.stderr.includes('waiting for runs')));
    const { connection, build } = await connectFleet(nodes[0]!.url, () => {}, Infinity);
    context.onTestFinished(() => connection.disconnect());
    expect(await workersAt(connection)).toEqual(workers.map(() => ({ build, threads: 1 })));
  });

  test('a command and a worker survive the loss of the primary that holds the queue', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const { nodes, addNode, ownerOf } = await clusterIn(fleet);
    const owner = ownerOf(await nodes[0]!.client.cluster('KEYSLOT', fleet.queue));
    const { client } = await addNode();
    await client.call('cluster', 'meet', '127.0.0.1', owner.port, owner.bus);
    const id = await owner.client.cluster('MYID');
    await until(() => client.cluster('REPLICATE', id).catch(() => false));
    await until(async () => (await client.info('replication')).includes('master_link_status:up'));
    for (const node of nodes)
      await until(async () => `${await node.client.cluster('NODES')}`.includes('slave'));
    const worker = fleet.workerOn(owner.url);
    await until(() => worker.output.stderr.includes('waiting for runs'));
    worker.child.kill('SIGSTOP');
    const command = fleet.foretell(...RUN, '--on', owner.url);
    await until(() => owner.client.exists(`${fleet.queue}:wait`));
    await owner.redis.kill();
    worker.child.kill('SIGCONT');
    expect((await command.ended).stdout).toBe(await aloneIn(fleet));
  });

  test('TLS works although the nodes announce IP addresses', async (context) => {
    const fleet = await localFleet(SMALL, context);
    await certificateIn(fleet);
    const files = '--tls-cert-file cert.pem --tls-key-file key.pem --tls-ca-cert-file cert.pem';
    const options = async () =>
      `--tls-port ${await freePort()} --tls-cluster yes --tls-auth-clients no ${files}`;
    const { nodes } = await clusterIn(fleet, options);
    const [, port] = await nodes[0]!.client.config('GET', 'tls-port');
    fleet.env.NODE_EXTRA_CA_CERTS = 'cert.pem';
    await expectToWork(fleet, `rediss://:secret@localhost:${port}`);
  });
});

describe.skipIf(!hasRedis)('a single server', () => {
  test('TLS sends the server name, and refuses an unknown certificate', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const names = new Set();
    const proxy = createTlsServer(await certificateIn(fleet), (socket) => {
      names.add(socket.servername);
      forward(socket, fleet.port);
    });
    const port = await portOf(proxy, context);
    const url = `rediss://:secret@localhost:${port}`;
    await expectRefused(bothOn(fleet, url), /certificate is not accepted \(DEPTH_ZERO_SELF_SIGNED_CERT\)/);
    fleet.env.NODE_EXTRA_CA_CERTS = 'cert.pem';
    await expectToWork(fleet, url);
    expect([...names]).toEqual(['localhost']);
    await expectRefused(bothOn(fleet, url.replace('localhost', '127.0.0.1')), /ERR_TLS_CERT_ALTNAME_INVALID/);
  });

  test('any password works in the variable, or encoded in the address', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const password = 'secret/+%zz#?@:=';
    await fleet.client.config('SET', 'requirepass', password);
    await expectToWork(fleet, fleet.url.replace('secret', encodeURIComponent(password)));
    await expectRefused(
      bothOn(fleet, fleet.url.replace('secret', 'secret%zz')),
      /percent-encode the password/,
    );
    await expectRefused(bothOn(fleet, fleet.url), /the password is wrong/);
    fleet.env.FORETELL_REDIS_PASSWORD = password;
    await expectToWork(fleet, fleet.url.replace(':secret@', ''));
  });

  test('a replica is refused', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const { url } = await fleet.addServer(`--replicaof 127.0.0.1 ${fleet.port}`);
    await expectRefused(bothOn(fleet, url), /^.*read-only replica; use the address of its primary\n$/);
  });

  test('a missing database, a missing permission and a full server are refused', async (context) => {
    const fleet = await localFleet(SMALL, context);
    await expectRefused(bothOn(fleet, `${fleet.url}/99`), /DB index is out of range/);
    await fleet.client.acl('SETUSER', 'reader', 'on', '>secret', '~*', '+@all', '-@scripting');
    await expectRefused(bothOn(fleet, fleet.url.replace('//', '//reader')), /NOPERM/);
    await fleet.client.config('SET', 'maxmemory', '1');
    await expectRefused(bothOn(fleet, fleet.url), /OOM/);
  });

  /** Starts a worker and a command. The worker is stopped during `change`, so that the command is still waiting. */
  async function changedUnder(fleet: Fleet, url: string, change: () => Promise<unknown>) {
    const worker = fleet.workerOn(url);
    await until(() => worker.output.stderr.includes('waiting for runs'));
    worker.child.kill('SIGSTOP');
    const command = fleet.foretell(...RUN, '--on', url);
    await until(async () => (await fleet.client.keys('*:wait')).length > 0);
    await change();
    worker.child.kill('SIGCONT');
    return [worker, command];
  }

  // The following tests mostly wait, so they run at the same time.
  test.concurrent('a server that becomes a replica ends the worker and the command', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const { port } = await fleet.addServer('--repl-diskless-sync-delay 0');
    const demote = () => fleet.client.replicaof('127.0.0.1', port);
    await expectRefused(await changedUnder(fleet, fleet.url, demote), /read-only replica/);
  });

  test.concurrent('a changed password ends the worker and the command', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const change = () =>
      fleet.client.multi().config('SET', 'requirepass', 'other').client('KILL', 'TYPE', 'NORMAL').exec();
    await expectRefused(await changedUnder(fleet, fleet.url, change), /the password is wrong/);
  });

  test.concurrent('after a failover, the worker and the command find the new primary at the same address', async (context) => {
    const fleet = await localFleet(SMALL, context);
    const next = await fleet.addServer('--repl-diskless-sync-delay 0');
    let primary = fleet.port;
    const port = await portOf(
      createServer((socket) => forward(socket, primary)),
      context,
    );
    const [, command] = await changedUnder(fleet, `redis://:secret@127.0.0.1:${port}`, () => {
      primary = next.port;
      return fleet.client.replicaof('127.0.0.1', next.port);
    });
    expect((await command!.ended).stdout).toBe(await aloneIn(fleet));
  });
});
