/**
 * An event-sourced read model: the latest value of each key in a log, held in memory. After a restart, it loads its
 * snapshot and replays the later events. See docs/components/queues.md.
 */

import {
  asFact,
  type Context,
  change,
  count,
  delay,
  duration,
  elapsed,
  type Instant,
  type Model,
  type NodeId,
  orNone,
  type Process,
  pullsFrom,
  type Request,
  withChanges,
} from '../../src/model/index.js';
import { PROJECTION_TIME } from '../kit/facts.js';
import { shared } from '../kit/params.js';
import { type Change, changeIn } from '../messaging/api.js';
import { askLeaders, BACKOFF, checkUpstream, fetchRecords, WAIT_MAX, workOn } from './partition-reader.js';
import type { LogRecord, Metadata, PartitionName } from './protocol.js';

const definitions = {
  upstream: shared.upstream(
    'This is the log whose first topic the model reads, and to which it forwards writes',
  ),
  apply: asFact(
    delay('1ms', 'Time to apply one message. Loading one row of a snapshot takes the same time'),
    PROJECTION_TIME,
  ),
  snapshotEvery: orNone(
    count(
      'none',
      'Number of entries applied between two snapshots. With none, a restart replays the whole log',
      {
        min: 1,
      },
    ),
    Infinity,
  ),
};

const params = withChanges(definitions, {
  apply: change.work(),
  snapshotEvery: change.less('faults', { start: 2000 }),
});

/** The rows together with the offsets that they reflect, which is what a snapshot holds. */
interface View {
  readonly rows: Record<string, Change>;
  size: number;
  readonly offsets: Record<PartitionName, number>;
}

interface State {
  readonly view: View;
  sinceSnapshot: number;
  lacksEvents: boolean;
  /** During a rebuild: the events applied so far, and the partitions that have not caught up. */
  rebuild: { replayed: number; readonly behind: Set<PartitionName> } | undefined;
}

interface Projection {
  params: typeof params;
  state: State;
  messages:
    | Request
    | { readonly kind: 'load' }
    | { readonly kind: 'follow'; readonly partition: PartitionName; readonly index: number };
  measures: 'rebuild-time' | 'replayed';
  resources: 'projector';
}

type Ctx = Context<Projection>;

export const projection: Model<Projection> = {
  name: 'streaming/projection',
  kind: 'store',
  about:
    'An event-sourced read model that keeps the latest value of each key in memory, and is rebuilt from a snapshot and the log after a restart.',
  source: 'Fowler, Event Sourcing, 2005; Richardson, Microservices Patterns, 2018, §6.1.5 and §7.3.3',
  leavesOut:
    'the time to write a snapshot or to serve a read, version tokens, and dividing the partitions among nodes: each node reads all of them',
  params,
  callees: ['named'],
  traits: [pullsFrom('upstream')],
  checkParams: (_params, groupsOf) => [checkUpstream(groupsOf('upstream'))],
  measures: {
    'rebuild-time': elapsed(duration('time from a restart until reads are served again')),
    replayed: count('events replayed in a rebuild'),
  },
  resources: () => ({ projector: { servers: 1, queueLimit: Infinity, isHeld: false } }),
  entries: {
    get: ({ view, rebuild }, key) =>
      rebuild === undefined ? (view.rows[JSON.stringify(key)] ?? { value: null }) : undefined,
    count: ({ view }) => view.size,
  },
  // A rebuild can span several crashes, and can outlast the run.
  monitor(group) {
    const rebuilds = new Map<NodeId, { readonly since: Instant; readonly state: State }>();
    return {
      after(node, state, now) {
        const since = rebuilds.get(node)?.since ?? now;
        if (state.rebuild !== undefined) rebuilds.set(node, { since, state });
        else if (rebuilds.delete(node)) group.measure('rebuild-time', now - since);
        return undefined;
      },
      ended(now) {
        for (const { since, state } of rebuilds.values())
          group.measure('rebuild-time', state.lacksEvents ? Infinity : now - since, {
            isUndecided: !state.lacksEvents,
          });
      },
    };
  },
  init(snapshot, ctx) {
    ctx.after(0, { kind: 'load' });
    return {
      view: (snapshot as View | undefined) ?? { rows: {}, size: 0, offsets: {} },
      sinceSnapshot: 0,
      lacksEvents: false,
      rebuild: ctx.controlPlane().now() === 0 ? undefined : { replayed: 0, behind: new Set() },
    };
  },
  on: {
    request({ view, rebuild }, request, ctx) {
      if (ctx.kinds.kindOf(request.f) !== 'read') ctx.forward(request, ctx.params.upstream);
      else if (rebuild !== undefined) ctx.fail(request, 'the read model is being rebuilt');
      else ctx.ok(request, view.rows[JSON.stringify(request.key ?? null)]?.value ?? null);
    },
    *load({ view, rebuild }, _message, ctx) {
      const service = timeToApply(Object.keys(view.rows).length, ctx);
      if (service > 0) yield* ctx.work('projector', service);
      const names = Object.keys(yield* findLeaders(ctx));
      const topic = names[0]!.slice(0, names[0]!.lastIndexOf('/') + 1);
      for (const [index, partition] of names.filter((name) => name.startsWith(topic)).entries()) {
        rebuild?.behind.add(partition);
        ctx.after(0, { kind: 'follow', partition, index });
      }
    },
    follow: (state, { partition, index }, ctx) => follow(state, partition, index, ctx),
  },
};

/** Applies the events of one partition. It has caught up when it reaches the high watermark of its first fetch. */
function* follow(state: State, partition: PartitionName, index: number, ctx: Ctx): Process {
  const { offsets } = state.view;
  let leader: NodeId | null = null;
  let goal: number | undefined;
  for (;;) {
    leader ??= (yield* findLeaders(ctx))[partition] ?? null;
    const from = offsets[partition] ?? 0;
    const maxWait = goal === undefined ? 0 : WAIT_MAX;
    const fetched = yield* fetchRecords(leader, partition, from, { maxWait, mayReplay: true }, ctx);
    if (fetched === 'out-of-range') return giveUp(state, partition, ctx);
    if (fetched === 'failed') {
      leader = null;
      yield* ctx.sleep(BACKOFF);
      continue;
    }
    goal ??= fetched.highWatermark;
    const { records, end } = fetched;
    const work = { partition: index, resource: 'projector', service: timeToApply(records.length, ctx) };
    if (records.length > 0 && !(yield* workOn(records, work, ctx))) continue;
    offsets[partition] = end;
    apply(state, records, ctx);
    const { rebuild } = state;
    if (end >= goal && rebuild?.behind.delete(partition) && rebuild.behind.size === 0) {
      ctx.measure('replayed', rebuild.replayed);
      state.rebuild = undefined;
    }
  }
}

/** Called when the log has deleted events that the view needs. The view would be wrong, so it serves no more reads. */
function giveUp(state: State, partition: PartitionName, ctx: Ctx): void {
  state.rebuild ??= { replayed: 0, behind: new Set() };
  state.rebuild.behind.add(partition);
  state.lacksEvents = true;
  ctx.count('partitions whose events are no longer in the log');
}

/** An outbox may publish a change again after later ones, so an older version never replaces a newer one. */
function apply(state: State, records: readonly LogRecord[], ctx: Ctx): void {
  const { rows } = state.view;
  for (const { key, value } of records) {
    const name = JSON.stringify(key);
    const change = changeIn(value);
    if (rows[name] === undefined) state.view.size++;
    if (change.version >= (rows[name]?.version ?? 0)) rows[name] = change;
  }
  if (state.rebuild !== undefined) state.rebuild.replayed += records.length;
  state.sinceSnapshot += records.length;
  if (state.sinceSnapshot < ctx.params.snapshotEvery) return;
  state.sinceSnapshot = 0;
  ctx.persist(state.view);
}

function timeToApply(items: number, ctx: Ctx): number {
  let service = 0;
  for (let i = 0; i < items; i++) service += ctx.params.apply();
  return service;
}

function* findLeaders(ctx: Ctx): Process<Metadata['leaders']> {
  for (;;) {
    const leaders = yield* askLeaders(ctx.params.upstream, ctx);
    if (leaders !== undefined) return leaders;
    yield* ctx.sleep(BACKOFF);
  }
}
