/**
 * A Multi-Paxos, VR, ZAB or PBFT cluster in which the test triggers each message, timer and restart. The handlers and the
 * monitor are the real ones. A node's messages to itself arrive at once, and so do its syncs unless its disk is stalled.
 */
import type { AnyModel, Json, Message, NodeId, Request } from '../../../src/model/index.js';
import { createDisk } from '../../../src/sim/world/disk.js';
import { deepFreeze } from '../../../src/sim/world/node.js';
import { watchedBy } from '../../../src/sim/world/watched.js';
import type { Ctx } from '../../support/world.js';

const NO_TIME = Object.assign(() => 0, { isZero: true });
const nothing = () => {};

export function scripted<State>(model: AnyModel, flaw = 'none', count = 3) {
  const members = Array.from({ length: count }, (_, id) => id);
  const params = {
    flaw,
    electionTimeout: () => 200,
    heartbeat: 0,
    checkpointPeriod: 2,
    maxConnections: Infinity,
    service: NO_TIME,
    servicePerItem: NO_TIME,
    servicePerReplica: NO_TIME,
    applyTime: NO_TIME,
  };
  const monitor = model.monitor!(
    watchedBy(model, { members, name: (id) => 'ABCDE'[id]!, measure: nothing, params: () => params }),
  );
  let wire: { readonly from: NodeId; readonly to: NodeId; readonly message: Message }[] = [];
  const violations: string[] = [];
  /** The values whose writes were acknowledged. */
  const acknowledged: Json[] = [];
  const states: State[] = [];
  const durable: unknown[] = [];
  const local: Message[] = [];
  const timers = new Set<string>();
  const disks = members.map(() => createDisk(() => 0));
  const stalled = new Set<NodeId>();
  let now = 0;

  const contexts = members.map((self) => {
    const send = (to: NodeId, message: Message) => {
      deepFreeze(message);
      wire.push({ from: self, to, message });
    };
    const unobserved = [
      'track',
      'count',
      'countUse',
      'guard',
      'sometimes',
      'version',
      'announcePrimary',
      'redirect',
      'unknown',
    ];
    return {
      ...Object.fromEntries(unobserved.map((name) => [name, nothing])),
      firstLeader: nothing,
      releaseClients: nothing,
      self,
      members,
      params,
      send,
      broadcast(message: Message) {
        for (const to of members) if (to !== self) send(to, message);
      },
      after: (_delay: number, message: Message) => local.push(message),
      ok: (request: Request) => acknowledged.push(request.value!),
      setTimer: ({ kind }: Message) => timers.add(`${self} ${kind}`),
      cancelTimer: (kind: string) => timers.delete(`${self} ${kind}`),
      monotonicClock: () => now,
      persist(value: unknown) {
        durable[self] = value;
      },
      disk: Object.assign(disks[self]!, {
        sync(done: Message) {
          if (stalled.has(self)) return;
          disks[self]!.completeSync(disks[self]!.writes());
          local.push(done);
        },
      }),
    } as unknown as Ctx;
  });

  function give(to: NodeId, from: NodeId, message: Message): void {
    now++;
    model.on[message.kind]!(states[to], { ...message, from }, contexts[to]!);
    model.after?.(states[to], contexts[to]!);
    const found = monitor.after(to, states[to], now);
    if (found !== undefined) violations.push(`${found.rule}: ${found.explanation}`);
    if (local.length > 0) give(to, to, local.shift()!);
  }

  /** @param keep the share of the unsynced writes that survive */
  function restart(node: NodeId, keep = 0): void {
    disks[node]!.crash(keep);
    stalled.delete(node);
    monitor.crashed!(node, now);
    for (const kind of ['timeout', 'tick']) timers.delete(`${node} ${kind}`);
    states[node] = model.init(durable[node], contexts[node]!);
  }

  /** Removes the messages in flight on a link, or those of one kind, and returns a function that delivers them. */
  function hold(from: NodeId, to: NodeId, kind?: string): () => void {
    const held = wire.filter(
      (each) => each.from === from && each.to === to && (kind ?? each.message.kind) === each.message.kind,
    );
    wire = wire.filter((each) => !held.includes(each));
    return () => {
      for (const { message } of held) give(to, from, message);
    };
  }

  /** Delivers all messages among these nodes, including those that result. */
  function exchange(...among: readonly NodeId[]): void {
    for (;;) {
      const next = wire.find(({ from, to }) => among.includes(from) && among.includes(to));
      if (next === undefined) return;
      wire = wire.filter((each) => each !== next);
      give(next.to, next.from, next.message);
    }
  }

  for (const node of members) restart(node);
  return {
    violations,
    acknowledged,
    state: (node: NodeId) => states[node]!,
    restart,
    /** No sync of the node completes until it restarts. */
    stall: (node: NodeId) => void stalled.add(node),
    hold,
    exchange,
    deliver: (from: NodeId, to: NodeId, kind?: string) => hold(from, to, kind)(),
    /** Loses all messages in flight. */
    lose() {
      wire = [];
    },
    fire(node: NodeId, kind: 'timeout' | 'tick') {
      if (!timers.delete(`${node} ${kind}`)) throw new Error(`the timer ${kind} is not set`);
      give(node, node, { kind });
    },
    /** Sends a write of the key `x`. Each value has its own session, so writing a value again is a retry. */
    write(node: NodeId, value: string, f = 'write') {
      const identity = { id: now, session: value.charCodeAt(0), sequence: 1, operationSeed: 0 };
      const request: Request = { kind: 'request', from: count, ...identity, f, key: 'x', value };
      give(node, count, request);
    },
  };
}
