/**
 * A shard: a thread pool with a queue, which stores the newest version of each key.
 *
 * The caller decides which keys belong here and assigns versions. A write carries its version; a read returns version
 * and value, or null. An optional cache of recently read keys makes reads faster. The cache is write-through, so
 * responses are never stale.
 */

import {
  asFact,
  change,
  delay,
  demand,
  type Json,
  type Message,
  type Model,
  orNone,
  type Request,
  sharded,
  share,
  withChanges,
} from '../../src/model/index.js';
import { servesItemsAt, serviceTime } from '../kit/capacity.js';
import { KEY_VALUE_TIME, queryTimeAt } from '../kit/facts.js';
import { QUEUE_LIMIT_CHANGES, shared } from '../kit/params.js';
import { type Writes, withStrandedWrites } from '../kit/stranded-writes.js';
import { createMemory, load, type Memory, recall } from './shard/memory.js';

/** The stored entry of a key, which consists of a version and a value. */
export type Cell = readonly [number, Json];

/** Deletes a cell without sending a response. */
export interface Drop extends Message {
  readonly kind: 'drop';
  readonly key: Json;
}

interface Served extends Message {
  readonly kind: 'served';
  readonly request: Request;
}

const definitions = {
  threads: shared.threads(1),
  service: asFact(shared.serviceByOperation('exponential(1ms)'), queryTimeAt('threads')),
  servicePerItem: shared.servicePerItem(),
  queueLimit: shared.queueLimit('unlimited', 'Requests that arrive at a full queue are rejected'),
  cacheKeys: orNone(
    shared.cacheKeys('none', 'A read of a cached key takes `cacheService` instead of `service`'),
    0,
  ),
  cacheService: asFact(delay('exponential(100us)', 'Service time of a read that hits the cache'), {
    ...KEY_VALUE_TIME,
    seenIn: 'threads',
    noun: 'service time of a cache hit',
  }),
};

const params = withChanges(definitions, {
  threads: change.limit('threads'),
  service: change.work(),
  servicePerItem: change.work(),
  queueLimit: QUEUE_LIMIT_CHANGES,
  cacheKeys: change.more(['latency', 'overload'], { start: 1000 }),
  cacheService: change.work(),
});

interface State {
  readonly cells: Map<string, Cell>;
  readonly memory: Memory;
  /** The latest write, for the monitor. */
  written?: Write;
}

interface Write {
  readonly name: string;
  readonly version: number;
}

interface Shard {
  params: typeof params;
  state: State;
  messages: Request | Drop | Served;
  measures: 'hit';
  resources: 'threads';
}

const model: Model<Shard> = {
  name: 'partitioning/shard',
  kind: 'store',
  about: 'A shard with a request queue and an optional cache. It stores the newest version of each key.',
  source:
    'DeCandia et al., Dynamo, SOSP 2007, §4, for versioned keys that the caller locates; Mattson et al., ' +
    'IBM Systems Journal 9(2), 1970, for the LRU cache',
  leavesOut:
    'There is no disk, so a crash loses all data. Deletes take no time. Cache hits wait in the same queue' +
    ' as other requests.',
  params,
  callees: [],
  measures: { hit: share('reads served from the cache') },
  assumes: () => ({ never: ['crash', 'message-altered', 'record-lost'] }),
  traits: [sharded({ coordinators: 0 }), servesItemsAt('threads')],
  resources: ({ threads, queueLimit }) => ({ threads: { servers: threads, queueLimit } }),
  appliesWhen: { cacheService: { cacheKeys: { above: 0 } } },
  demand: {
    request(p, { operation, isRead, keys, nodes }) {
      const hitRatio = isRead && p.cacheKeys > 0 ? keys.hitRatio(nodes * p.cacheKeys) : 0;
      const time = hitRatio * p.cacheService + (1 - hitRatio) * p.service(operation);
      return demand.use('threads', p.threads, time, {
        perItem: (1 - hitRatio) * p.servicePerItem(operation),
      });
    },
  },
  init: (_durable, { params }) => ({ cells: new Map(), memory: createMemory(params.cacheKeys) }),
  on: {
    request({ memory }, request, ctx) {
      const isRead = ctx.kinds.kindOf(request.f) === 'read';
      const quick = isRead && recall(memory, nameOf(request.key));
      if (isRead && memory.capacity > 0) ctx.measure('hit', quick);
      const service = quick ? ctx.params.cacheService() : serviceTime(ctx.params, request.f, request.items);
      const ticket = ctx.serve('threads', service, { kind: 'served', request });
      if (ticket === undefined) ctx.fail(request, 'queue full');
    },
    drop({ cells, memory }, { key }) {
      cells.delete(nameOf(key));
      memory.keys.delete(nameOf(key));
    },
    served(state, { request }, ctx) {
      const { cells, memory } = state;
      const name = nameOf(request.key);
      if (request.f === 'write') {
        const written = request.value as unknown as Cell;
        store(cells, name, written);
        state.written = { name, version: written[0] };
      } else load(memory, name);
      const cell = cells.get(name);
      ctx.ok(request, cell === undefined ? null : [cell[0], cell[1]]);
    },
  },
};

/** The acknowledged writes, for `rpo`. A shard has a write if it stores that version or a newer one. */
const writes: Writes<State, Write> = {
  follow(state) {
    let seen = state.written;
    return () => {
      const { written } = state;
      if (written === undefined || written === seen) return [];
      seen = written;
      return [{ ...written, slot: `${written.version} ${written.name}` }];
    };
  },
  has: ({ cells }, { name, version }) => (cells.get(name)?.[0] ?? -Infinity) >= version,
  continuesWithout: true,
};

export const shard = withStrandedWrites(model, writes);

const nameOf = (key: Json | undefined): string => JSON.stringify(key ?? null);

/** Stores a cell unless the shard already has the same or a newer version. */
function store(cells: Map<string, Cell>, name: string, cell: Cell): void {
  const old = cells.get(name);
  if (old === undefined || old[0] < cell[0]) cells.set(name, cell);
}
