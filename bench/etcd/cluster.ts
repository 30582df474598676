/** Runs an experiment on a real etcd on loopback. Proxies between the members delay or cut their links, and strace slows a disk. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DURATION, type Experiment, type Fault, RATE, type Run, type Sample } from './experiments.js';

const MEMBERS = [0, 1, 2];
const PORTS = { client: 23790, peer: 23800, proxy: 23810 };
const urlOf = (kind: keyof typeof PORTS, member: number) => `http://127.0.0.1:${PORTS[kind] + member}`;

interface Cluster {
  readonly folder: string;
  readonly processes: ChildProcess[];
  /** The member whose links are disturbed, and what its data waits for. */
  link: { readonly member: number; wait(): Promise<unknown> } | undefined;
}

export async function measured({ faults }: Experiment): Promise<Run> {
  const cluster: Cluster = {
    folder: mkdtempSync(join(tmpdir(), 'foretell-etcd-')),
    processes: [],
    link: undefined,
  };
  const proxies = MEMBERS.map((member) => proxy(cluster, member));
  try {
    for (const member of MEMBERS) start(cluster, member);
    const before = await electFirst();
    const began = performance.now();
    const loads = MEMBERS.flatMap((member) => ['write', 'read'].map((f) => load(member, f, began)));
    await Promise.all(faults.map((fault) => inject(cluster, fault)));
    const samples = (await Promise.all(loads)).flat();
    return { samples, terms: Number((await status(1)).raftTerm) - before };
  } finally {
    await Promise.all(cluster.processes.map((each) => each.kill('SIGKILL') && once(each, 'exit')));
    for (const each of proxies) each.close();
    rmSync(cluster.folder, { recursive: true });
  }
}

function start({ folder, processes }: Cluster, member: number): void {
  const flags = {
    name: `m${member}`,
    'listen-client-urls': urlOf('client', member),
    'advertise-client-urls': urlOf('client', member),
    'listen-peer-urls': urlOf('peer', member),
    'initial-advertise-peer-urls': urlOf('proxy', member),
    'initial-cluster': MEMBERS.map((each) => `m${each}=${urlOf('proxy', each)}`).join(),
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  processes[member] = spawn('etcd', args, { cwd: folder, stdio: 'ignore' });
}

/** Returns `undefined` after any error. */
const post = (member: number, path: string, body: object) =>
  fetch(`${urlOf('client', member)}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })
    .then(async (response) => {
      const result: unknown = await response.json();
      return response.ok ? result : undefined;
    })
    .catch(() => undefined);

const status = async (member: number) =>
  ((await post(member, 'maintenance/status', {})) ?? {}) as {
    header?: { member_id: string };
    leader?: string;
    raftTerm?: string;
  };

/** Makes member 0 the leader, and returns its term. */
async function electFirst(): Promise<number> {
  for (let tries = 0; tries < 10; tries++) {
    await sleep(2000);
    const { header, leader, raftTerm } = await status(0);
    if (header === undefined) continue;
    if (leader === header.member_id) return Number(raftTerm);
    for (const member of [1, 2])
      await post(member, 'maintenance/transfer-leadership', { targetID: header.member_id });
  }
  throw new Error('etcd did not start');
}

async function load(member: number, f: string, began: number): Promise<Sample[]> {
  const samples: Promise<Sample>[] = [];
  const key = btoa('key');
  for (let at = 0; at < DURATION; at += (-1000 / RATE) * Math.log(1 - Math.random())) {
    await sleep(Math.max(0, began + at - performance.now()));
    const sentAt = performance.now();
    const response =
      f === 'write' ? post(member, 'kv/put', { key, value: key }) : post(member, 'kv/range', { key });
    samples.push(
      response.then((result) => ({
        member,
        f,
        at,
        latency: performance.now() - sentAt,
        isOk: result !== undefined,
      })),
    );
  }
  return Promise.all(samples);
}

async function inject(cluster: Cluster, { kind, member, at, lasts, by = 0 }: Fault): Promise<void> {
  await sleep(at);
  const end = sleep(lasts);
  const server = cluster.processes[member]!;
  if (kind === 'stop') {
    server.kill('SIGTERM');
    await Promise.all([end, once(server, 'exit')]);
    start(cluster, member);
  } else if (kind === 'disk') {
    const slow = `inject=fdatasync,fsync:delay_enter=${by * 1000}`;
    const strace = spawn('strace', ['-f', '-e', 'trace=fdatasync,fsync', '-e', slow, '-p', `${server.pid}`], {
      stdio: 'ignore',
    });
    await end;
    if (!strace.kill()) throw new Error('strace could not attach to etcd');
  } else {
    cluster.link = { member, wait: () => (kind === 'cut' ? end : sleep(by)) };
    await end;
    cluster.link = undefined;
  }
}

/** A member names its own address in the header X-PeerURLs of each connection that it opens. */
const proxy = (cluster: Cluster, member: number) =>
  createServer({ noDelay: true }, (caller) => {
    const callee = connect({ host: '127.0.0.1', port: PORTS.peer + member, noDelay: true });
    const ends = new Set([member]);
    const relay = (from: Socket, to: Socket) => {
      let last: Promise<unknown> = Promise.resolve();
      const inOrder = (action: () => void) => {
        const { link } = cluster;
        last = Promise.all([last, link && ends.has(link.member) && link.wait()]).then(action);
      };
      from.on('data', (data) => {
        const port = /x-peerurls: \S+:(\d+)/i.exec(data.toString('latin1'))?.[1];
        if (port !== undefined) ends.add(Number(port) - PORTS.proxy);
        inOrder(() => to.write(data));
      });
      from.on('error', () => {}).on('close', () => inOrder(() => to.destroySoon()));
    };
    relay(caller, callee);
    relay(callee, caller);
  }).listen(PORTS.proxy + member, '127.0.0.1');
