/** A lock service with leases. Its clients are in `client/`. See docs/components/replication.md. */
import {
  type Duration,
  defaultRules,
  demand,
  type Instant,
  type Model,
  type Request,
  takesFirstLeader,
} from '../../src/model/index.js';
import { leaderRoles, leaderSelectors } from '../kit/leaders.js';
import { LocalLog } from '../kit/local-log.js';
import { majorityOf } from '../kit/majority.js';
import { logHandlers, ReplicatedLog, type StateMachine } from '../kit/replicated-log.js';
import { majorityCommit } from '../kit/store-demand.js';
import { Leader } from './locks/leader.js';
import { appliesWhen, checkParams, DEFAULTS_LIKE, KUBERNETES, leaseOf, params } from './locks/params.js';
import { lockKeyOf, OPERATIONS, type Owner } from './locks/protocol.js';
import { apply, type Command, copyOf, emptyTable, type Table } from './locks/table.js';
import { type Ctx, LOCK, type Locks, measures, type State } from './locks/types.js';
import { recordEnd } from './locks/usage.js';

export const locks: Model<Locks> = {
  name: 'coordination/locks',
  kind: 'store',
  entries: 'none',
  about:
    'A lock service with sessions, leases and fencing tokens, on one node, on Raft, or on independent nodes (Redlock). Services use it with the steps `with lock` and `if leader`.',
  source:
    'Burrows, The Chubby Lock Service, OSDI 2006; Gray and Cheriton, Leases, SOSP 1989; the Redis documentation, Distributed Locks with Redis',
  leavesOut:
    'Requests use no processor time. There are no shared or reentrant locks, and Redlock does not extend a lock. ' +
    'Renewals are committed to the log, whereas etcd and ZooKeeper handle them in the memory of the leader. ' +
    'A real etcd leader that wakes from a pause may revoke leases that its successor has renewed. ' +
    'Followers redirect requests instead of forwarding them, and Raft stands in for the protocol of ZooKeeper.',
  operations: OPERATIONS,
  countMax: 100,
  params,
  like: DEFAULTS_LIKE,
  appliesWhen,
  checkParams,
  callees: [],
  traits: [
    takesFirstLeader(true),
    defaultRules({ events: () => ({ lease: 'a lock is freed by the end of its lease' }) }),
  ],
  measures,
  sometimes: ({ like }) =>
    like === KUBERNETES ? [] : ['a client finds a lock taken', 'a lock is freed by the end of its lease'],
  assumes: (p) => ({ clockDriftMax: p.driftBound / 2, lease: leaseOf(p) + p.expiryCheck }),
  selectors: leaderSelectors(({ log }: State) => log!.term),
  roles: (p, nodes) => (p.replication === 'independent' ? {} : leaderRoles(p, nodes)),
  demand: {
    request: (p, load) =>
      p.replication === 'independent' ? demand.needs(majorityOf(load.nodes)) : majorityCommit(load),
  },
  init: start,
  after: ({ log }) => log?.flush(),
  shutDown: ({ log }) => !(log instanceof ReplicatedLog) || log.handOver(),
  on: {
    ...logHandlers(({ log }: State) => log!),
    request({ log, leader, independent }, request, ctx) {
      if (request.f === 'transfer' && leader !== undefined && log instanceof ReplicatedLog) {
        log.handOver();
        ctx.ok(request, null);
      } else if (!isFromLockClient(request, independent !== undefined))
        ctx.fail(request, 'locks are taken with the step "with lock"', { kind: 'permanent' });
      else if (log !== undefined && leader === undefined) ctx.redirect(request, log.leader);
      else (leader ?? independent)!.request(request);
    },
    checkExpiry: ({ leader }) => leader?.checkExpiry(),
    waitEnds: ({ leader }, { lock, id }) => leader?.waitEnds(lock, id),
  },
};

function isFromLockClient({ f, value }: Request, isIndependent: boolean): boolean {
  if (f === 'open' || f === 'renew' || f === 'get') return !isIndependent;
  if (f === 'update')
    return !isIndependent && typeof value === 'object' && value !== null && 'version' in value;
  if (f !== 'acquire' && f !== 'release') return false;
  return isIndependent
    ? typeof value === 'number'
    : typeof value === 'object' && value !== null && 'slot' in value;
}

function start(durable: unknown, ctx: Ctx): State {
  const state: State = {
    log: undefined,
    table: emptyTable(),
    role: 'follower',
    leader: undefined,
    independent: undefined,
  };
  if (ctx.params.replication === 'independent')
    return { ...state, independent: new IndependentLocks(ctx, durable as never) };
  const machine: StateMachine<Command, Table> = {
    apply(command, index) {
      apply(state.table, command, index, state.leader);
      state.leader?.applied(command, index);
    },
    save: () => copyOf(state.table),
    restore(saved) {
      state.table = copyOf(saved);
    },
    lead() {
      state.role = 'leader';
      state.leader = new Leader(ctx, state.log!, state.table);
    },
    resign() {
      state.leader!.resign();
      state.role = 'follower';
      state.leader = undefined;
    },
  };
  state.log =
    ctx.members.length > 1
      ? new ReplicatedLog(ctx, ctx.members, machine)
      : new LocalLog(ctx, 0, machine, () => ctx.params.snapshotEvery);
  if (state.log instanceof LocalLog) state.log.recover();
  return state;
}

interface Held {
  readonly owner: Owner;
  readonly until: Instant;
  /** On the monotonic clock. */
  readonly since: Duration;
}

/** The locks of one independent node: `SET name owner NX PX lease` in Redis, whose keys expire by the wall clock. */
class IndependentLocks {
  private readonly locks: Map<string, Held>;

  constructor(
    private readonly ctx: Ctx,
    saved: readonly (readonly [string, Held])[] = [],
  ) {
    this.locks = new Map(saved.map(([lock, held]) => [lock, { ...held, since: 0 }]));
  }

  request(request: Request): void {
    const { ctx, locks } = this;
    const lock = lockKeyOf(request.key);
    const owner = request.value as Owner;
    if ((locks.get(lock)?.until ?? Infinity) <= ctx.wallClock()) this.free(request, true);
    const held = locks.get(lock);
    if (request.f === 'release') {
      if (held !== undefined && (held.owner === owner || ctx.params.defect === 'releases-any-owner'))
        this.free(request, false);
      ctx.ok(request, null);
    } else if (held === undefined) {
      locks.set(lock, { owner, until: ctx.wallClock() + ctx.params.lease, since: ctx.monotonicClock() });
      this.save();
      ctx.ok(request, null);
    } else if (held.owner === owner) ctx.ok(request, null);
    else {
      ctx.sometimes('a client finds a lock taken');
      ctx.no(request, 'the lock is taken');
    }
  }

  private free({ key }: Request, hasExpired: boolean): void {
    const { ctx, locks } = this;
    const lock = lockKeyOf(key);
    const duration = Math.min(ctx.monotonicClock() - locks.get(lock)!.since, ctx.params.lease);
    // Divide by the number of nodes, because each node reports the same lock and the meter adds up the reports.
    ctx.meter(LOCK).held(duration / ctx.members.length, lock, ctx.keyClass(key));
    ctx.meter(LOCK).offered(1 / ctx.members.length);
    ctx.meter(LOCK).completed(1 / ctx.members.length);
    recordEnd(hasExpired, ctx);
    if (hasExpired) ctx.count('leases-expired');
    locks.delete(lock);
    this.save();
  }

  private save(): void {
    if (this.ctx.params.persistence) this.ctx.persist([...this.locks]);
  }
}
