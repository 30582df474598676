/**
 * The data access layer of an application while it moves from one store to another (the strangler pattern).
 *
 * The stages are dual writes with a backfill, shadow reads, a gradual cut-over of the reads, and the retirement of the
 * old store. Until then, the old store orders the writes. See docs/components/databases.md.
 */
import {
  type CallResult,
  type Demand,
  defaultRules,
  demand,
  followsPlan,
  forwards,
  type Instant,
  type Json,
  type MeansOf,
  type Model,
  type Monitor,
  type MonitoredGroup,
  type Process,
  type Request,
} from '../../src/model/index.js';
import { hashOf } from '../kit/partitioners/index.js';
import { rule } from '../kit/rule.js';
import { copyVersioned, overwrite, SUPERSEDED, withoutVersion } from './migration/copy.js';
import { coordinate, enter } from './migration/stages.js';
import {
  CONDITIONS,
  type Ctx,
  lastStage,
  type Migration,
  measures,
  type Progress,
  params,
  STAGE,
  type State,
} from './migration/types.js';

export const migration: Model<Migration> = {
  name: 'releases/migration',
  kind: 'proxy',
  about:
    'A live migration from one store to another, with dual writes, a backfill, shadow reads and a gradual cut-over (the strangler pattern).',
  source: 'Fowler, Strangler Fig, 2004; Xu, Online migrations at scale, Stripe, 2017',
  leavesOut:
    'Transactions, deletes and rollbacks. Mismatches do not stop the cut-over. The nodes use no processor time. ' +
    'Idempotency keys are not copied, so a write that is repeated after the retirement of the old store is applied again.',
  operations: { read: 'returns the value of a key, or null', write: 'sets the value of a key' },
  params,
  callees: ['named'],
  traits: [
    followsPlan(({ startAt }) => ({ name: 'move', starts: [Number(startAt)], phases: ['migration-time'] })),
    defaultRules({ waitsFor: ['from', 'to'], needsKeys: () => ({ result: 'the backfill' }) }),
    forwards({ to: ['from', 'to'] }),
  ],
  measures,
  sometimes: ({ versioned }) => [versioned && CONDITIONS.conflict, CONDITIONS.retired],
  appliesWhen: { backfillRate: { backfillRows: { above: 0 } }, maxBatch: { backfillRows: { above: 0 } } },
  checkParams({ versioned, backfillRate }, groupsOf) {
    const from = groupsOf('from');
    const to = groupsOf('to');
    return [
      rule(from.length !== 1, 'from', 'the name of one node group, which is the old store'),
      rule(
        to.length !== 1 || to[0]!.name === from[0]?.name,
        'to',
        'the name of one other node group, which is the new store',
      ),
      rule(backfillRate === 0, 'backfillRate', 'more than 0/s'),
      rule(
        versioned && to[0]?.operations?.includes('cas') === false,
        'versioned',
        'false, because the new store has no compare-and-set',
      ),
    ];
  },
  demand: {
    request: (p, { isRead }) => [
      demand.ignores('that the loads of a migration occur in different stages', 'all'),
      demand.call(p.from[0]!),
      isRead && demand.later(demand.times(p.shadowReads, demand.call(p.to[0]!))),
      !isRead && (p.versioned ? copyDemand(p) : demand.call(p.to[0]!)),
    ],
    perSecond: (p) => p.backfillRows > 0 && demand.times(p.backfillRate, copyDemand(p)),
    backgroundKeys: (p) => p.backfillRows,
  },
  init(durable, ctx) {
    if (ctx.self === ctx.members[0])
      ctx.setTimer({ kind: 'begin' }, Math.max(0, ctx.params.startAt - ctx.wallClock()));
    const progress = (durable as Progress | undefined) ?? { stage: STAGE.before, copied: 0 };
    return { progress: { ...progress }, confirmed: new Map() };
  },
  on: {
    request: (state, request, ctx) =>
      ctx.kinds.isRead(request.f) ? read(state, request, ctx) : write(state, request, ctx),
    *mirror(_state, { request }, ctx) {
      const result = yield* copyVersioned(request.key ?? null, ctx);
      // An earlier copy may have carried this write, so sending it to the new store could apply it twice.
      if (result === SUPERSEDED) ctx.unknown(request, 'the old store was retired during the write');
      else acknowledge(request, result, ctx);
    },
    begin: (state, _timer, ctx) => coordinate(state, ctx),
    stage(state, { stage, from }, ctx) {
      enter(state, stage, ctx);
      ctx.send(from, { kind: 'confirmed', stage: state.progress.stage });
    },
    confirmed({ confirmed }, { stage, from }) {
      confirmed.set(from, Math.max(stage, confirmed.get(from) ?? stage));
    },
  },
  monitor,
};

function* read({ progress: { stage } }: State, request: Request, ctx: Ctx): Process {
  const { from, to, cutOverSteps, shadowReads } = ctx.params;
  const key = request.key ?? null;
  const isMoved = stage > STAGE.shadowing && stepOf(key, cutOverSteps) < stage - STAGE.shadowing;
  ctx.measure('new-reads', isMoved);
  const result = withoutVersion(yield* ctx.relay(request, isMoved ? to : from));
  ctx.respond(request, result);
  if (isMoved || !result.ok || stage < STAGE.shadowing || ctx.draw(request, 'shadow') >= shadowReads) return;
  const shadow = withoutVersion(yield* ctx.call(to, { f: 'read', key }));
  if (shadow.ok) ctx.measure('mismatches', JSON.stringify(shadow.value) !== JSON.stringify(result.value));
}

/** The 0-based step of the cut-over that moves the reads of a key. */
const stepOf = (key: Json, steps: number): number => hashOf(JSON.stringify(key)).low % steps;

function* write({ progress }: State, request: Request, ctx: Ctx): Process {
  const { from, to, versioned } = ctx.params;
  const isRetired = progress.stage === lastStage(ctx.params);
  const result = yield* ctx.relay(request, isRetired ? to : from);
  // The stage is read after the write, because the backfill may have begun and passed the key in the meantime.
  if (isRetired || !result.ok || progress.stage === STAGE.before) ctx.respond(request, result);
  else if (!versioned)
    acknowledge(request, yield* overwrite('dual write', request, ctx.relay(request, to), ctx), ctx);
  // The copy runs outside the client's session. Otherwise a store would take that of a retry for a duplicate.
  else ctx.after(0, { kind: 'mirror', request });
}

/** Responds to a write that the old store has applied, and that can therefore no longer fail. */
function acknowledge(request: Request, atNewStore: CallResult, ctx: Ctx): void {
  if (atNewStore.ok) ctx.ok(request, null);
  else ctx.unknown(request, 'the new store did not confirm the write');
}

function copyDemand({ from, to, versioned }: MeansOf<typeof params>): Demand {
  const call = ([group]: readonly string[], operation: string) => demand.call(group!, { operation });
  return versioned
    ? [call(to, 'read'), call(from, 'read'), call(to, 'cas')]
    : [call(from, 'read'), call(to, 'write')];
}

/** Measures the durations in true time, which includes the time for which the first node was down. */
function monitor(group: MonitoredGroup<Migration>): Monitor<Migration> {
  const enteredAt = new Map<number, Instant>();
  return {
    hasNoRules: true,
    after(node, { progress: { stage } }, now) {
      if (node === group.members[0] && !enteredAt.has(stage)) enteredAt.set(stage, now);
      return undefined;
    },
    ended(now) {
      group.measure('stages-left', lastStage(group.params()) - Math.max(STAGE.before, ...enteredAt.keys()));
      const start = enteredAt.get(STAGE.backfilling);
      if (start === undefined) return;
      const measure = (name: keyof typeof measures, stage: number) =>
        group.measure(name, (enteredAt.get(stage) ?? now) - start, { isUndecided: !enteredAt.has(stage) });
      measure('backfill-time', STAGE.shadowing);
      measure('migration-time', lastStage(group.params()));
    },
  };
}
