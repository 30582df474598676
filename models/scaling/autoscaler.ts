/**
 * An autoscaler, which sets the size of one group. It samples metrics over a window, and receives them after a delay.
 * See docs/components/pods.md.
 */
import {
  type Context,
  type ControlPlane,
  defaultRules,
  type Instant,
  MILLISECOND,
  type Model,
  type Process,
  type Request,
  resizes,
  worksAlone,
} from '../../src/model/index.js';
import {
  checkParams,
  KEDA,
  measures,
  type Params,
  type Plan,
  PRESETS,
  params,
  planOf,
  type Step,
} from './autoscaler/params.js';
import { nodeReadings } from './autoscaler/readings.js';
import { type Counts, largest, type Reading, recommend } from './autoscaler/recommend.js';
import { beginWindow, endWindow, listen, type Sample, type Window } from './autoscaler/sample.js';
import { isOfEachNode, type OF_EACH_NODE, outlastsNodes, type Signal } from './autoscaler/signal.js';
import type { Tracked } from './autoscaler/spec.js';
import { decide, emptyMemory, type Memory, moveOf } from './autoscaler/stabilise.js';

/** The counter that shows that `max` acted. */
const CAPPED = 'decisions that wanted more than the maximum';

interface State extends Deciding {
  /** The measurements in progress. Each element holds one window per metric. */
  readonly open: Set<readonly Window[]>;
  /** When KEDA last found a metric active. */
  activeAt: Instant;
}

interface Autoscaler {
  params: typeof params;
  measures: keyof typeof measures;
  state: State;
  messages:
    | Request
    | { readonly kind: 'measure'; readonly until: number }
    | { readonly kind: 'poll'; readonly until: number };
}

type Ctx = Context<Autoscaler>;

interface Deciding {
  readonly plan: Plan;
  readonly memory: Memory;
  /** When the last step was taken. */
  steppedAt: Instant;
  /** When the metrics last gave a recommendation. */
  recommendedAt: Instant;
}

/** The resource request to which a signal is relative, or 1. */
const requestOf = ({ kind, group }: Signal, control: ControlPlane) =>
  kind === 'memory'
    ? control.resourceRequests(group).memory!
    : kind === 'cpu'
      ? cpuRequest(group, control)
      : 1;

function nextSize(state: Deciding, samples: readonly Sample[], ctx: Ctx): number {
  const params = ctx.params;
  const control = ctx.controlPlane();
  const { plan, memory } = state;
  const deployment = control.deployment(plan.group)!;
  const now = control.now();
  const live = deployment.instances().filter(({ phase }) => phase !== 'terminating');
  const current = deployment.desired;
  const ready = live.filter(({ phase }) => phase === 'ready').length;
  const counts = { current, existing: live.length, ready };
  // The autoscaler of Kubernetes crosses zero only with `minReplicas: 0`. KEDA does that itself.
  const needsNode = plan.isKubernetes && params.spec?.min !== 0;
  const rules = { ...plan, min: Math.max(Number(needsNode), minAt(now, plan.min, params)) };
  if (needsNode && current === 0) return 0;
  if (plan.signals.length === 0) return rules.min;
  if (params.adjustments !== undefined) {
    const { value } = samples[0]!;
    const isDue = value !== undefined && now - state.steppedAt >= params.cooldown;
    const own = isOfEachNode(plan.signals[0]!, plan.group) ? meanOf(samples[0]!) : value;
    const wanted =
      isDue && own !== undefined
        ? stepped(
            params.adjustments,
            own / requestOf(plan.signals[0]!, control),
            counts,
            !isOfEachNode(plan.signals[0]!, plan.group),
          )
        : current;
    const next = Math.min(rules.max, Math.max(rules.min, wanted));
    if (wanted > rules.max) ctx.count(CAPPED);
    if (next !== current) state.steppedAt = now;
    return next;
  }
  const recommendedBy = ({ signal, target }: Tracked, sample: Sample) => {
    const isCpu = signal.kind === 'cpu';
    const isOfRequest = isCpu || signal.kind === 'memory';
    // Kubernetes compares whole percentages of the request.
    const scale = isOfRequest ? 100 / requestOf(signal, control) : 1;
    const goal =
      isOfRequest && target.unit === 'ratio' ? Math.round(1e8 * target.value) / 1e6 : target.value * scale;
    const nodes = nodeReadings(live, sample, now, isCpu).map((node) => ({
      ...node,
      value: (isCpu ? inMillicores(node.value) : node.value) * scale,
    }));
    const reading: Reading | undefined = isOfEachNode(signal, plan.group)
      ? { kind: 'nodes', isOfRequest, nodes }
      : sample.value === undefined
        ? undefined
        : { kind: target.isPerNode ? 'average' : 'value', value: sample.value * scale };
    const toleranceOf = (direction: 'up' | 'down') =>
      plan.behavior?.[direction].tolerance ?? (signal.kind === 'machines' ? 0 : params.tolerance);
    const size = reading && recommend(reading, goal, counts, toleranceOf('up'), toleranceOf('down'));
    // KEDA asks for no more consumers than there are partitions, because the others would be idle.
    return size && params.like === KEDA ? Math.min(size, sample.partitions ?? size) : size;
  };
  const recommended = largest(
    plan.tracked.map((each, i) => recommendedBy(each, samples[i]!)),
    current,
  );
  // New nodes count as idle until they are measured, which interrupts the growth of a group but does not end it.
  const awaitsNodes =
    recommended === current &&
    live.some(
      ({ phase, changedAt }) =>
        phase === 'starting' || (phase !== 'pending' && now - changedAt < params.window + params.delay),
    );
  if (recommended !== undefined && !awaitsNodes) {
    const times = { now, previous: state.recommendedAt };
    deployment.move = moveOf(deployment.move, times, current, recommended, rules);
    state.recommendedAt = now;
  }
  const size = decide(memory, now, current, recommended, rules);
  if (size === rules.max && (recommended ?? 0) > size) ctx.count(CAPPED);
  return size;
}

/**
 * KEDA's own decision: it starts the first node when a metric is active, and removes all nodes when none has been active
 * for the cooldown period. A metric without a value keeps the nodes.
 */
function sizeAfterPoll(
  state: State,
  samples: readonly Sample[],
  params: Params,
  control: ControlPlane,
): number {
  const { signals, group, min } = state.plan;
  const now = control.now();
  const { desired } = control.deployment(group)!;
  const excesses = signals.flatMap((signal, i) =>
    outlastsNodes(signal, group) ? (samples[i]!.value ?? NaN) - (params.activation?.[i]?.value ?? 0) : [],
  );
  const least = minAt(now, min, params);
  if (least > 0 || excesses.some((excess) => excess > 0)) {
    state.activeAt = now;
    return desired || Math.max(1, least);
  }
  return now - state.activeAt >= params.cooldownPeriod && !excesses.some(Number.isNaN) ? 0 : desired;
}

/**
 * Kubernetes rounds the CPU usage of each pod up to whole millicores. The small offset absorbs floating-point errors.
 */
const inMillicores = (cores: number): number => Math.ceil(1000 * cores - 1e-6) / 1000;

const meanOf = ({ byNode }: Sample): number | undefined =>
  byNode.size === 0 ? undefined : [...byNode.values()].reduce((sum, value) => sum + value, 0) / byNode.size;

/** Returns the CPU request of one node, in cores. Without one, it is all cores, or one if they are unlimited. */
function cpuRequest(group: string, control: ControlPlane): number {
  const cores = control.usage(control.nodesOf(group)[0]!, 'cores')?.servers ?? Infinity;
  return control.resourceRequests(group).cpu ?? (cores === Infinity ? 1 : cores);
}

/** Returns the minimum size that the most recent schedule entry has set. */
function minAt(now: Instant, byDefault: number, { schedule = [] }: Params): number {
  let latest = { since: Infinity, min: byDefault };
  for (const { at, every, min } of schedule) {
    const since = (now - at) % every;
    if (at <= now && since <= latest.since) latest = { since, min };
  }
  return latest.min;
}

/** The rules that decide the size, as the trait `resizes` declares them. */
function targetsOf(params: Params, group: string) {
  const { tracked } = planOf(params, group, false);
  if (tracked.length === 0 || params.schedule !== undefined) return ['other' as const];
  // A target lacks its signal in parameters that are about to be refused.
  return tracked.map(({ signal, target }) =>
    signal !== undefined && isOfEachNode(signal, group)
      ? { metric: signal.kind as (typeof OF_EACH_NODE)[number], resource: signal.part, value: target.value }
      : ('other' as const),
  );
}

function stepped(
  steps: readonly Step[],
  value: number,
  { current, existing }: Counts,
  isTotal: boolean,
): number {
  const excessOf = ({ sign, threshold }: Step) =>
    sign * ((threshold.isPerNode && isTotal ? value / Math.max(1, existing) : value) - threshold.value);
  const [step] = steps
    .filter((each) => excessOf(each) > 0)
    .sort((a, b) => b.sign - a.sign || excessOf(a) - excessOf(b));
  return step === undefined
    ? current
    : current + step.sign * (step.isShare ? Math.max(1, Math.floor(step.by * current)) : step.by);
}

export const autoscaler: Model<Autoscaler> = {
  name: 'scaling/autoscaler',
  about:
    'Changes the size of a group by target tracking, by steps or on a schedule. It can behave like the Kubernetes autoscaler or KEDA.',
  source:
    'measurements of the HorizontalPodAutoscaler of Kubernetes 1.34.3; the manual of Amazon EC2 Auto Scaling for step and scheduled scaling; the manual of KEDA 2.15 (ScaledObject specification, Apache Kafka scaler), which was not measured',
  leavesOut:
    'predictive scaling, vertical scaling, failures of the metrics pipeline, the request limit of the Kubernetes controllers; of KEDA: fallback, idleReplicaCount, scaling modifiers, ScaledJobs, and the consumer that it keeps for a partition without a committed offset',
  operations: { scale: 'sets the size of the group by hand, as kubectl scale does' },
  countMax: 1,
  params,
  like: PRESETS,
  checkParams,
  measures,
  follows: ['group'],
  callees: [],
  traits: [
    worksAlone(true),
    defaultRules({ events: ({ spec }) => ({ max: !spec && CAPPED }) }),
    resizes((given, groupOf) => {
      const own = given as Params;
      const { group, min, max } = own.spec ?? { ...own, group: groupOf('group') };
      return group === undefined
        ? undefined
        : { group, min: minAt(0, min, own), max, targets: targetsOf(own, group) };
    }),
  ],
  init(_durable, ctx) {
    const control = ctx.controlPlane();
    const [first] = ctx.params.group;
    const group = ctx.params.spec?.group ?? ctx.groupName(first!);
    const plan = planOf(ctx.params, group, control.deployment(group)!.allocatable !== undefined);
    const state: State = {
      plan,
      memory: emptyMemory(),
      steppedAt: -Infinity,
      recommendedAt: control.now(),
      open: new Set(),
      activeAt: control.now(),
    };
    for (const [i, signal] of plan.signals.entries())
      listen(control, signal, (value) => {
        for (const windows of state.open) windows[i]!.values.push(value);
      });
    scheduleWindow('measure', control.now() + periodOf(state, ctx), ctx);
    if (ctx.params.like === KEDA) scheduleWindow('poll', control.now() + ctx.params.pollingInterval, ctx);
    return state;
  },
  on: {
    measure: (state, { until }, ctx) => measureAndDecide(state, until, ctx),
    poll: (state, { until }, ctx) => poll(state, until, ctx),
    request(state, request, ctx) {
      const { value } = request;
      const deployment = ctx.controlPlane().deployment(state.plan.group)!;
      if (!Number.isInteger(value) || Number(value) < 0 || Number(value) > 2 * state.plan.max)
        throw new Error(
          `scale needs a value from 0 to ${2 * state.plan.max}, which is twice the maximum size`,
        );
      deployment.scale(Number(value));
      ctx.ok(request, null);
    },
  },
};

/** The mean measured duration of a Kubernetes sync. It adds to the interval, which starts only after each sync. */
const SYNC_TIME = 140 * MILLISECOND;

const periodOf = ({ plan }: State, { params }: Ctx) =>
  params.decisionInterval + (plan.isKubernetes ? SYNC_TIME : 0);

/** Schedules the start of the window for the decision at the time `until`. The first windows may be shorter. */
function scheduleWindow(kind: 'measure' | 'poll', until: number, ctx: Ctx): void {
  const { window, delay } = ctx.params;
  ctx.after(Math.max(0, until - delay - window - ctx.controlPlane().now()), { kind, until });
}

function* measureAndDecide(state: State, until: number, ctx: Ctx): Process {
  const control = ctx.controlPlane();
  // After a pause, the decisions that were missed are skipped.
  scheduleWindow('measure', Math.max(until, control.now()) + periodOf(state, ctx), ctx);
  const samples = yield* samplesAt(state, until, ctx);
  if (samples === undefined) return;
  if (samples.some(({ value }) => value !== undefined))
    ctx.measure(
      'zero',
      samples.every(({ value }) => !value),
    );
  resize(state, nextSize(state, samples, ctx), ctx);
}

function* poll(state: State, until: number, ctx: Ctx): Process {
  const control = ctx.controlPlane();
  scheduleWindow('poll', Math.max(until, control.now()) + ctx.params.pollingInterval, ctx);
  const samples = yield* samplesAt(state, until, ctx);
  if (samples !== undefined) resize(state, sizeAfterPoll(state, samples, ctx.params, control), ctx);
}

/** Measures each metric, and returns the samples at the time `until`. There are none if the window is already over. */
function* samplesAt({ plan, open }: State, until: number, ctx: Ctx): Process<readonly Sample[] | undefined> {
  const { delay } = ctx.params;
  const control = ctx.controlPlane();
  if (until - delay <= control.now()) return undefined;
  const windows = plan.signals.map((signal) => beginWindow(control, signal));
  open.add(windows);
  yield* ctx.sleep(until - delay - control.now());
  open.delete(windows);
  const samples = plan.signals.map((signal, i) => endWindow(control, signal, windows[i]!));
  yield* ctx.sleep(delay);
  return samples;
}

function resize({ plan }: State, size: number, ctx: Ctx): void {
  const deployment = ctx.controlPlane().deployment(plan.group)!;
  if (size === deployment.desired) return;
  ctx.count(size > deployment.desired ? 'scale-ups' : 'scale-downs');
  deployment.scale(size);
}
