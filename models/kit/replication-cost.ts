/**
 * The processor time that a replicated log costs its leader and its followers.
 *
 * Most of it is paid for each batch, which is what one sync covers. A batch occupies a core after its sync, and the
 * writes that arrive meanwhile form the next one, so a write costs less under load. The rule was measured with etcd 3.5.16,
 * PostgreSQL 18.6 and Valkey 9.1.0; see docs/components/replication.md.
 */
import {
  asFact,
  type Context,
  change,
  type Draw,
  type Duration,
  delay,
  type Handler,
  MILLISECOND,
  type Model,
  type ModelTypes,
  type ParamsOf,
  type Received,
  type Resource,
  withChanges,
} from '../../src/model/index.js';
import { REPLICATION_COST } from './facts.js';
import { formerly } from './former.js';
import type { GroupCommit, Synced } from './group-commit.js';
import { REPLICATION } from './replication-meter.js';

const perReplicaOf = (byDefault: string, more = '') =>
  asFact(
    delay(
      byDefault,
      `Processor time (CPU cost) of replication for each replica. The leader spends it on each batch of writes. A round of heartbeats, such as one that confirms reads, costs this time at both ends${more}`,
    ),
    REPLICATION_COST,
  );

/** @param freeBecause a sentence that says why this model has no cost by default */
export const replicationCostParams = (freeBecause?: string) =>
  withChanges(
    {
      servicePerSync: delay(
        '0ms',
        'Processor time that every node spends on each batch of writes. A batch is what one sync of the log covers (group commit), so it grows with the load',
      ),
      servicePerReplica:
        freeBecause === undefined
          ? formerly(perReplicaOf('50us'), '0ms', '0.5.0')
          : perReplicaOf('0ms', `. ${freeBecause}`),
      replicaService: delay(
        '0ms',
        'Processor time that a replica spends on each row or item of a write. Unlike `applyTime`, it competes with reads for the cores',
      ),
    },
    { servicePerSync: change.work(), servicePerReplica: change.work(), replicaService: change.work() },
  );

export type ReplicationCostParams = ReturnType<typeof replicationCostParams>;

type Params = ParamsOf<ReplicationCostParams>;

/** How to read the state of a node. */
interface Log<T extends ModelTypes, Entry> {
  commit(state: T['state']): GroupCommit;
  /** The number of nodes to which this node sends its log. */
  followers(state: T['state']): number;
  /** The latest round of heartbeats of a leader. */
  round(state: T['state']): number;
  recordsIn(entry: Entry): number;
  /** Called when the processor time of a batch has passed. */
  afterBatch?(state: T['state'], ctx: Context<T>): void;
}

/** The part of a node's state that exists only if replication has a cost. */
export interface Spending {
  /** The completed sync whose batch takes its processor time now. */
  batch: Synced | undefined;
  hasRoundJob: boolean;
  /** The last round that the node has paid for. */
  round: number;
  /** The time of the rounds that are in no job yet. */
  owed: Duration;
}

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has these parameters and the resource `cores`
type Ctx = Context<any>;

/** Adds {@link replicationCostParams} to a store that sends its entries as `append`, and starts its syncs in `after`. */
export function withReplicationCost<T extends ModelTypes, Entry>(
  store: Model<T>,
  log: Log<T, Entry>,
  costParams: ReplicationCostParams = replicationCostParams(),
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
    params: { ...store.params, ...costParams },
    resources(params: Params & ParamsOf<T['params']>) {
      const own = store.resources!(params) as Record<string, Resource>;
      return isFree(params) ? own : { ...own, cores: { ...own.cores, isElastic: true } };
    },
    init(durable: unknown, ctx: Ctx, prepared: unknown) {
      const state = store.init(durable, ctx, prepared) as State;
      if (isFree(ctx.params)) return state;
      state.spending = { batch: undefined, hasRoundJob: false, round: 0, owed: 0 };
      return state;
    },
    after(state: State, ctx: Ctx) {
      after(state, ctx);
      if (state.spending === undefined) return;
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
        if (commit.writes !== before && !ctx.params.replicaService.isZero)
          payForEntries(message.entries.slice(before - commit.writes), log, ctx);
        return payForRound(state.spending, message.round, 1, ctx);
      },
      synced(state: State, message: Received<Synced>, ctx: Ctx) {
        const { spending } = state;
        if (spending === undefined || message.writes !== log.commit(state).syncingWrites)
          return synced(state, message, ctx);
        const { servicePerSync, servicePerReplica }: Params = ctx.params;
        const time = servicePerSync() + total(servicePerReplica, log.followers(state));
        if (time === 0) return synced(state, message, ctx);
        // The disk has responded, so the sync must not be repeated while it waits for a core.
        log.commit(state).syncTimeout = Infinity;
        spending.batch = message;
        return payForBatch(time, message, ctx);
      },
      batchServed(state: State, { of }: { of: Received<Synced> }, ctx: Ctx) {
        if (state.spending!.batch?.writes !== of.writes) return;
        state.spending!.batch = undefined;
        synced(state, of, ctx);
        log.afterBatch?.(state, ctx);
      },
      roundServed(state: State) {
        state.spending!.hasRoundJob = false;
      },
    },
  } as unknown as Model<T>;
}

const isFree = ({ servicePerSync, servicePerReplica, replicaService }: Params) =>
  servicePerSync.isZero && servicePerReplica.isZero && replicaService.isZero;

/**
 * The batch queues for a core, but holds up its writes no longer than if it shared the cores equally with the other jobs.
 * Otherwise even the shortest batch would make each write wait for the whole queue a second time.
 */
function payForBatch(time: Duration, of: Synced, ctx: Ctx): void {
  const served = { kind: 'batchServed', of, from: ctx.self };
  ctx.serve('cores', time, served);
  if (ctx.params.cores === Infinity) return;
  const { waiting, inService } = ctx.occupancy('cores');
  if (waiting > 0) ctx.after(Math.ceil((time * (waiting + inService)) / inService), served);
}

function payForEntries<Entry>(
  entries: readonly Entry[],
  log: Pick<Log<ModelTypes, Entry>, 'recordsIn'>,
  ctx: Ctx,
): void {
  const records = entries.reduce((sum, entry) => sum + log.recordsIn(entry), 0);
  const time = total(ctx.params.replicaService, records);
  if (time > 0) ctx.serve('cores', time, undefined);
}

/** With unlimited cores, the job of a round delays nothing. Short ones are then joined, which saves events. */
const ROUND_JOB_MIN = MILLISECOND;

/** A round does not wait for its job. The rounds that begin meanwhile share the next one. */
function payForRound(spending: Spending, round: number, peers: number, ctx: Ctx): void {
  if (spending.hasRoundJob || round === spending.round) return;
  const { servicePerReplica, cores } = ctx.params;
  if (servicePerReplica.isZero) return;
  spending.round = round;
  // The meter of this name counts only entries, so it would hide the cost of a store that only serves reads.
  ctx.countUse(REPLICATION, peers);
  spending.owed += total(servicePerReplica, peers);
  if (cores === Infinity && spending.owed < ROUND_JOB_MIN) return;
  spending.hasRoundJob = true;
  ctx.serve('cores', spending.owed, { kind: 'roundServed', from: ctx.self });
  spending.owed = 0;
}

function total(draw: Draw, count: number): number {
  let time = 0;
  for (let left = count; left > 0; left--) time += draw();
  return time;
}
