/** Maelstrom's services, which programs address by the names of their groups. */
import type { AnyModel } from '../../../src/model/index.js';
import type { Body, Envelope } from '../../../src/plugin-private.js';
import { effectOf, type KeyValueRequest, textOf } from './key-value.js';
import { defineService } from './service.js';

const KEY_VALUE = ['read', 'write', 'cas'] as const;

const linKv = defineService<{ readonly values: Map<string, Body[string]> }, KeyValueRequest>({
  name: 'maelstrom/lin-kv',
  about: 'A linearizable key-value store for programs that speak the protocol of Maelstrom.',
  leavesOut: 'Failures, and the time that a request takes.',
  kinds: KEY_VALUE,
  init: () => ({ values: new Map() }),
  respond({ values }, request) {
    const key = textOf(request.json.key);
    const { response, written } = effectOf(request, values.get(key));
    if (written !== undefined) values.set(key, written);
    return response;
  },
});

/** A value with the number of the write that stored it. */
interface Version {
  readonly at: number;
  readonly value: Body[string];
}

interface Sequential {
  /** The number of writes so far. */
  writes: number;
  readonly versions: Map<string, Version[]>;
  /** The number of writes that each node has observed. */
  readonly seen: Map<number, number>;
}

/** A request takes effect at most this many writes in the past. */
const STALE_WRITES_MAX = 31;

const seqKv = defineService<Sequential, KeyValueRequest>({
  name: 'maelstrom/seq-kv',
  about:
    'A sequentially consistent key-value store for programs that speak the protocol of Maelstrom. A request that changes nothing sees a random state since the last one that its node saw.',
  leavesOut: 'Failures, and the time that a request takes.',
  kinds: KEY_VALUE,
  init: () => ({ writes: 0, versions: new Map(), seen: new Map() }),
  respond(state, request, random) {
    const key = textOf(request.json.key);
    const versions = state.versions.getOrInsert(key, []);
    const oldest = Math.max(state.seen.get(request.from) ?? 0, state.writes - STALE_WRITES_MAX);
    const at = oldest + Math.floor(random() * (state.writes - oldest + 1));
    const past = versions.findLast((version) => version.at <= at)?.value;
    const stale = effectOf(request, past);
    if (stale.written === undefined || (past !== undefined && textOf(past) === textOf(stale.written))) {
      state.seen.set(request.from, at);
      return stale.response;
    }
    const { response, written } = effectOf(request, versions.at(-1)?.value);
    state.seen.set(request.from, ++state.writes);
    if (written !== undefined && versions.push({ at: state.writes, value: written }) > STALE_WRITES_MAX + 1)
      versions.shift();
    return response;
  },
});

interface Replica {
  /** A Lamport clock. */
  clock: number;
  readonly values: Map<string, Version>;
}

const REPLICAS = 5;

const lwwKv = defineService<{ readonly replicas: readonly Replica[] }, KeyValueRequest>({
  name: 'maelstrom/lww-kv',
  about:
    'An eventually consistent key-value store for programs that speak the protocol of Maelstrom. Each request goes to one of five replicas, after one random replica has merged the values of another, of which the last write wins.',
  leavesOut: 'Failures, and the time that a request takes.',
  kinds: KEY_VALUE,
  init: () => ({ replicas: Array.from({ length: REPLICAS }, () => ({ clock: 0, values: new Map() })) }),
  respond({ replicas }, request, random) {
    const [source, target, replica] = [0, 1, 2].map(() => replicas[Math.floor(random() * REPLICAS)]!) as [
      Replica,
      Replica,
      Replica,
    ];
    target.clock = Math.max(target.clock, source.clock);
    for (const [key, version] of source.values)
      if (version.at >= (target.values.get(key)?.at ?? 0)) target.values.set(key, version);
    const key = textOf(request.json.key);
    const { response, written } = effectOf(request, replica.values.get(key)?.value);
    if (written !== undefined) replica.values.set(key, { at: replica.clock++, value: written });
    return response;
  },
});

const linTso = defineService<{ next: number }, Envelope<'ts'>>({
  name: 'maelstrom/lin-tso',
  about:
    'A timestamp oracle for programs that speak the protocol of Maelstrom. Each request gets the next integer.',
  leavesOut: 'Failures, and the time that a request takes.',
  kinds: ['ts'],
  init: () => ({ next: 0 }),
  respond: (state) => ({ type: 'ts_ok', ts: state.next++ }),
});

export const services: readonly AnyModel[] = [linKv, seqKv, lwwKv, linTso];
