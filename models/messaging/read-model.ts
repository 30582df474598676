/**
 * A read model (CQRS): a copy of a database that is updated by messages and therefore lags behind. See
 * docs/components/queues.md.
 *
 * Messages may arrive twice and in any order, so each row stores its version. A session's token is the highest
 * version that the session has written or read.
 */

import {
  asFact,
  type Context,
  change,
  choice,
  defaultRules,
  delay,
  demand,
  duration,
  type Model,
  type Request,
  share,
  withChanges,
} from '../../src/model/index.js';
import { withCapacity } from '../kit/capacity.js';
import { itemsIn, noteWritten, syncDisk, withEngine } from '../kit/engine/store.js';
import { PROJECTION_TIME } from '../kit/facts.js';
import { shared } from '../kit/params.js';
import { connected, executed, written } from '../kit/store-demand.js';
import { type Change, changeIn, delivery } from './contract.js';

const definitions = {
  upstream: shared.upstream('This is the database that the model copies and forwards writes to'),
  apply: asFact(
    delay('1ms', 'Time to apply one message. Messages are applied one at a time'),
    PROJECTION_TIME,
  ),
  whenBehind: choice(
    ['read-stale', 'wait', 'read-database'],
    'read-stale',
    'How a read is handled if the copy does not yet have a version that the same session has written or read. With read-stale, it returns the old value. With wait, it waits for that version. With read-database, it is forwarded to the database',
  ),
  maxWait: duration('500ms', 'Time after which a waiting read is forwarded to the database'),
};

const params = withChanges(definitions, {
  apply: change.work(),
  whenBehind: [
    change.to('wait', 'safety', { from: ['read-stale'] }),
    change.to('read-database', ['latency', 'safety']),
  ],
  maxWait: [change.less('latency'), change.more(['errors', 'overload'])],
});

interface State {
  /** All versions up to this one are applied. */
  upTo: number;
  /** The applied versions that are above a missing version. */
  readonly ahead: Set<number>;
  /** Maps each waiting read to the version that it needs. */
  readonly waiting: Map<Request, number>;
}

type Step<Kind> = { readonly kind: Kind; readonly request: Request };

interface ReadModel {
  params: typeof params;
  state: State;
  messages: Request | Step<'apply'> | Step<'stored'> | Step<'impatient'>;
  measures: 'behind' | 'forwarded';
  resources: 'projector';
  conditions: 'a read finds the copy behind' | 'an old message is ignored';
}

type Ctx = Context<ReadModel>;

const model: Model<ReadModel> = {
  name: 'messaging/read-model',
  kind: 'store',
  about:
    'A read-only copy of a database, updated by the messages that the database publishes (CQRS). Version tokens let users read their own writes.',
  source:
    'Richardson, Microservices Patterns, 2018, §7.2 and §7.3; Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994, §4',
  leavesOut: 'replicas, joins of several databases, rebuilding the copy (see streaming/projection)',
  countMax: 1,
  params,
  traits: [defaultRules({ waitsFor: ['upstream'] })],
  callees: ['named'],
  appliesWhen: { maxWait: { whenBehind: ['wait'] } },
  checkParams: ({ upstream }) => [
    upstream.length !== 1 && { param: 'upstream', problem: 'exactly one database' },
  ],
  measures: {
    behind: share('reads for which the copy lacked a version that the session had already seen'),
    forwarded: share('reads forwarded to the database'),
  },
  resources: () => ({ projector: { servers: 1, queueLimit: Infinity, isHeld: false } }),
  sometimes: ['a read finds the copy behind', 'an old message is ignored'],
  entries: {
    get: (_state, key, { disk }) => (disk.read(rowName({ key })) as Change | undefined) ?? { value: null },
  },
  demand: {
    request(p, load) {
      if (load.isRead) return connected(load, executed(load));
      if (load.operation !== 'publish') return demand.call(p.upstream[0]!);
      return [demand.use('projector', 1, p.apply), written(load), demand.use('disk', 1, load.syncTime)];
    },
  },
  init(_durable, { disk }) {
    const state: State = { upTo: (disk.read('upTo') ?? 0) as number, ahead: new Set(), waiting: new Map() };
    for (const version of disk.log('ahead')) advance(state, version as number);
    return state;
  },
  on: {
    request(state, request, ctx) {
      if (isMessage(request)) ctx.serve('projector', ctx.params.apply(), { kind: 'apply', request });
      else if (ctx.kinds.kindOf(request.f) === 'read') read(state, request, ctx);
      else ctx.forward(request, ctx.params.upstream);
    },
    apply(state, { request }, ctx) {
      store(state, request, ctx);
      noteWritten(ctx, request);
      syncDisk(ctx, { kind: 'stored', request }, false);
      for (const [reader, needed] of state.waiting)
        if (needed <= state.upTo) {
          state.waiting.delete(reader);
          respondFromCopy(reader, needed, ctx);
        }
    },
    stored: (_state, { request }, ctx) => ctx.ok(request, null),
    impatient(state, { request }, ctx) {
      if (state.waiting.delete(request)) callDatabase(request, ctx);
    },
  },
};

/** Only reads take a connection and a core. Messages wait for the projector, and writes are forwarded. */
const withoutEngine = withCapacity(
  model,
  (_state, request) => request.f === 'read' && delivery.of(request) === undefined,
);

export const readModel = withEngine(withoutEngine, itemsIn);

/** A queue delivers messages itself. A consumer of a log passes them on with the operation `apply`. */
const isMessage = (request: Request): boolean => request.f === 'apply' || delivery.of(request) !== undefined;

function read(state: State, request: Request, ctx: Ctx): void {
  const { upstream, whenBehind, maxWait } = ctx.params;
  const written = request.tokens?.[ctx.groupName(upstream[0]!)];
  const needed = Math.max(Number(written ?? 0), Number(ctx.token(request) ?? 0));
  const isBehind = needed > state.upTo;
  ctx.measure('behind', isBehind);
  if (isBehind) ctx.sometimes('a read finds the copy behind');
  if (!isBehind || whenBehind === 'read-stale') respondFromCopy(request, needed, ctx);
  else if (whenBehind === 'read-database') callDatabase(request, ctx);
  else {
    state.waiting.set(request, needed);
    ctx.after(maxWait, { kind: 'impatient', request });
  }
}

function respondFromCopy(request: Request, needed: number, ctx: Ctx): void {
  const { value, version } = rowOf(request, ctx);
  ctx.measure('forwarded', false);
  ctx.ok(request, value, Math.max(needed, version));
}

function callDatabase(request: Request, ctx: Ctx): void {
  ctx.measure('forwarded', true);
  ctx.forward(request, ctx.params.upstream);
}

/**
 * Applies a message to the copy. The row is written before `upTo`, so that after a crash `upTo` never covers a
 * missing row.
 */
function store(state: State, request: Request, ctx: Ctx): void {
  const { disk } = ctx;
  const change = changeIn(request.value ?? null);
  if (change.version >= rowOf(request, ctx).version) disk.write(rowName(request), change);
  else ctx.sometimes('an old message is ignored');
  advance(state, change.version);
  disk.write('upTo', state.upTo);
  if (state.ahead.size > 0) disk.append('ahead', change.version);
  else disk.truncate('ahead', 0);
}

function advance(state: State, version: number): void {
  if (version > state.upTo) state.ahead.add(version);
  while (state.ahead.delete(state.upTo + 1)) state.upTo++;
}

const rowName = ({ key = null }: Pick<Request, 'key'>): string => `row ${JSON.stringify(key)}`;

const rowOf = (request: Request, { disk }: Ctx): Change =>
  (disk.read(rowName(request)) ?? { version: 0, value: null }) as Change;
