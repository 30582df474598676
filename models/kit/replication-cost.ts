/**
 * The processor time that a replicated log costs its leader and its followers.
 *
 * Most of it is paid for each batch, which is what one sync covers. A batch occupies a core after its sync, and the
 * writes that arrive meanwhile form the next one, so a write costs less under load. The rule was measured with etcd 3.5.16,
 * PostgreSQL 18.6 and Valkey 9.1.0; see docs/how-to/choose-replication.md.
 */
import {
  asFact,
  type Context,
  change,
  type Draw,
  delay,
  type Handler,
  type Model,
  type ModelTypes,
  type ParamsOf,
  type Received,
  type Resource,
  withChanges,
} from '../../src/model/index.js';
import type { GroupCommit, Synced } from './group-commit.js';

export const replicationCostParams = withChanges(
  {
    servicePerSync: delay(
      '0ms',
      'Processor time that every node spends on each batch of writes. A batch is what one sync of the log covers (group commit), so it grows with the load',
    ),
    servicePerReplica: asFact(
      delay(
        '0ms',
        'Processor time (CPU cost) of replication that the leader spends for each replica on each batch of writes. A round of heartbeats, such as one that confirms reads, costs this time at both ends',
      ),
      {
        range: ['10us', '200us'],
        source:
          'An estimate. With etcd, PostgreSQL and Valkey, it was measured as 22 % to 40 % of the processor time of a single write',
        seenIn: 'replication',
        noun: 'cost of replication',
      },
    ),
    replicaService: delay(
      '0ms',
      'Processor time that a replica spends on each row or item of a write. Unlike `applyTime`, it competes with reads for the cores',
    ),
  },
  { servicePerSync: change.work(), servicePerReplica: change.work(), replicaService: change.work() },
);

type Params = ParamsOf<typeof replicationCostParams>;

/** How to read the state of a node. */
interface Log<T extends ModelTypes, Entry> {
  commit(state: T['state']): GroupCommit;
  /** The number of nodes to which this node sends its log. */
  followers(state: T['state']): number;
  /** The latest round of heartbeats of a leader. */
  round(state: T['state']): number;
  recordsIn(entry: Entry): number;
  /** Called when the sync of a batch has begun. */
  onBatch?(state: T['state'], ctx: Context<T>): void;
}

/** The part of a node's state that exists only if replication has a cost. */
export interface Spending {
  hasRoundJob: boolean;
  /** The last round that the node has paid for. */
  round: number;
}

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has these parameters and the resource `cores`
type Ctx = Context<any>;

/** Adds {@link replicationCostParams} to a store that sends its entries as `append`, and starts its syncs in `after`. */
export function withReplicationCost<T extends ModelTypes, Entry>(
  store: Model<T>,
  log: Log<T, Entry>,
): Model<T> {
  type State = T['state'] & { spending?: Spending };
  type Append = { readonly kind: 'append'; readonly entries: readonly Entry[]; readonly round: number };
  const { append, synced } = store.on as unknown as {
    append: Handler<T, Append>;
    synced: Handler<T, Synced>;
  };
  const after = store.after!;
  return {
    ...store,
    params: { ...store.params, ...replicationCostParams },
    resources(params: Params & ParamsOf<T['params']>) {
      const own = store.resources!(params) as Record<string, Resource>;
      return isFree(params) ? own : { ...own, cores: { ...own.cores, isElastic: true } };
    },
    init(durable: unknown, ctx: Ctx, prepared: unknown) {
      const state = store.init(durable, ctx, prepared) as State;
      if (isFree(ctx.params)) return state;
      state.spending = { hasRoundJob: false, round: 0 };
      return state;
    },
    after(state: State, ctx: Ctx) {
      if (state.spending === undefined) return after(state, ctx);
      const { syncingWrites } = log.commit(state);
      after(state, ctx);
      if (log.commit(state).syncingWrites !== syncingWrites) log.onBatch?.(state, ctx);
      const followers = log.followers(state);
      if (followers > 0) payForRound(state.spending, log.round(state), followers, ctx);
    },
    on: {
      ...store.on,
      append(state: State, message: Received<Append>, ctx: Ctx) {
        if (state.spending === undefined) return append(state, message, ctx);
        const commit = log.commit(state);
        const before = commit.writes;
        append(state, message, ctx);
        // The entries that the node already had come first.
        const fresh = commit.writes === before ? [] : message.entries.slice(before - commit.writes);
        const records = fresh.reduce((sum, entry) => sum + log.recordsIn(entry), 0);
        const time = total(ctx.params.replicaService, records);
        if (time > 0) ctx.serve('cores', time, undefined);
        return payForRound(state.spending, message.round, 1, ctx);
      },
      synced: (state: State, message: Received<Synced>, ctx: Ctx) =>
        state.spending === undefined || message.writes !== log.commit(state).syncingWrites
          ? synced(state, message, ctx)
          : payForBatch(log.commit(state), log.followers(state), message, ctx),
      batchServed: (state: State, { of }: { of: Received<Synced> }, ctx: Ctx) => synced(state, of, ctx),
      roundServed(state: State) {
        state.spending!.hasRoundJob = false;
      },
    },
  } as unknown as Model<T>;
}

const isFree = ({ servicePerSync, servicePerReplica, replicaService }: Params) =>
  servicePerSync.isZero && servicePerReplica.isZero && replicaService.isZero;

function payForBatch(commit: GroupCommit, followers: number, of: Synced, ctx: Ctx): void {
  const { servicePerSync, servicePerReplica }: Params = ctx.params;
  // The disk has responded, so the sync must not be repeated while it waits for a core.
  commit.syncTimeout = Infinity;
  ctx.serve('cores', servicePerSync() + total(servicePerReplica, followers), { kind: 'batchServed', of });
}

/** A round does not wait for its job. The rounds that begin meanwhile share the next one. */
function payForRound(spending: Spending, round: number, peers: number, ctx: Ctx): void {
  const { servicePerReplica }: Params = ctx.params;
  if (spending.hasRoundJob || round === spending.round || servicePerReplica.isZero) return;
  spending.round = round;
  spending.hasRoundJob = true;
  ctx.serve('cores', total(servicePerReplica, peers), { kind: 'roundServed' });
}

function total(draw: Draw, count: number): number {
  let time = 0;
  for (let left = count; left > 0; left--) time += draw();
  return time;
}
