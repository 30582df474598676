/** A controller that releases new versions of a group. See docs/components/releases.md. */
import {
  FIRST_VERSION,
  followsPlan,
  type Instant,
  type Model,
  resizes,
  SECOND,
  worksAlone,
} from '../../src/model/index.js';
import { structuredIn } from '../kit/structured.js';
import { versionCounts } from './channels.js';
import { appliesWhen, checkParams, FIRST_RELEASE, params } from './rollout/params.js';
import { advance, begin, check, measure } from './rollout/release.js';
import { type Ctx, type Durable, measures, type Rollout, type State } from './rollout/state.js';
import { deliver, liveIn } from './rollout/strategies.js';

/** While a release is in progress, the controller looks at the group at least this often. */
const POLL = SECOND;

export const rollout: Model<Rollout> = {
  name: 'releases/rollout',
  about:
    'Releases a version of a group as a rolling update, a recreation, blue/green, a canary or a configuration. A gate can roll it back.',
  source:
    'measurements of the Deployment controller of Kubernetes 1.34.3; Beyer et al., The Site Reliability Workbook, 2018, chapter 16 (Canarying Releases)',
  leavesOut:
    'traffic weights that differ from the share of the nodes, StatefulSets, disruption budgets, deletion costs, the request limit of the Kubernetes controllers',
  operations: {},
  countMax: 1,
  follows: ['group'],
  params,
  appliesWhen,
  checkParams,
  measures,
  traits: [
    worksAlone(true),
    followsPlan((params) => ({
      name: 'release',
      starts: structuredIn<Instant[]>({ params }, 'at') ?? FIRST_RELEASE,
      phases: ['duration', 'time-to-detect', 'time-to-roll-back'],
    })),
    resizes((_, groupOf) => {
      const group = groupOf('group');
      return group === undefined ? undefined : { group, max: 1, isRollout: true };
    }),
  ],
  init(kept, ctx) {
    const control = ctx.controlPlane();
    const durable = (kept as Durable | undefined) ?? { stable: FIRST_VERSION, begun: 0, sets: [] };
    control.outcomes();
    ctx.setTimer({ kind: 'wake' }, 0);
    return {
      durable,
      group: ctx.groupName(ctx.params.group[0]!),
      sent: new Map(),
      isChecking: false,
      reported: '',
    };
  },
  monitor() {
    let controller: Parameters<typeof measure>[1];
    let release: Durable['release'];
    return {
      began(ctx) {
        controller = ctx;
      },
      after(_node, { durable }) {
        release = durable.release;
        return undefined;
      },
      ended: () => release && measure(release, controller, true),
    };
  },
  on: {
    wake: (state, _, ctx) => reconcile(state, ctx),
    instance: (state, { group }, ctx) => wakeFor(group, state, ctx),
    desired: (state, { group }, ctx) => wakeFor(group, state, ctx),
    deliver(state, delivery, ctx) {
      deliver(state, delivery, ctx);
      reconcile(state, ctx);
    },
    *check(state, _, ctx) {
      yield* check(state, state.durable.release!, ctx);
      state.isChecking = false;
      reconcile(state, ctx);
    },
    request: (_state, request, ctx) => ctx.fail(request, 'a rollout serves no requests'),
  },
};

/** Changes at the same instant are handled together. */
function wakeFor(group: string, state: State, ctx: Ctx): void {
  if (group === state.group) ctx.setTimer({ kind: 'wake' }, 0);
}

function reconcile(state: State, ctx: Ctx): void {
  const { durable } = state;
  const { version, at = FIRST_RELEASE, minReady } = ctx.params;
  const control = ctx.controlPlane();
  const now = control.now();
  const dueAt = () => at[durable.begun] ?? Infinity;
  while (now >= dueAt()) {
    if (durable.release !== undefined) measure(durable.release, ctx, false);
    begin(state, version![durable.begun++]!, ctx);
  }
  const { release } = durable;
  const times = [dueAt()];
  if (release !== undefined && release.endedAt === undefined) {
    times.push(advance(state, release, ctx), now + POLL);
    for (const { changedAt } of control.deployment(state.group)!.instances())
      times.push(changedAt + minReady);
  }
  const next = Math.min(...times.filter((time) => time > now));
  if (next < Infinity) ctx.setTimer({ kind: 'wake' }, next - now);
  ctx.persist(durable);
  reportCounts(state, ctx);
}

function reportCounts(state: State, ctx: Ctx): void {
  const counts: Record<string, { all: number; ready: number }> = {};
  for (const { version, phase } of liveIn(ctx.controlPlane().deployment(state.group)!)) {
    counts[version] ??= { all: 0, ready: 0 };
    counts[version].all++;
    if (phase === 'ready') counts[version].ready++;
  }
  for (const version of [FIRST_VERSION, ...(ctx.params.version ?? [])])
    ctx.track(`ready ${version} nodes`, counts[version]?.ready ?? 0);
  const reported = JSON.stringify(counts);
  if (reported !== state.reported) ctx.emit(versionCounts, { of: state.group, counts });
  state.reported = reported;
}
