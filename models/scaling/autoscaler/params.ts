/** The parameters of the autoscaler, and the plan that they describe. */
import {
  change,
  count,
  type Duration,
  duration,
  type Given,
  hostsNodes,
  type NamedGroup,
  nodes,
  overTime,
  type ParamsOf,
  ratio,
  share,
  structured,
  withChanges,
} from '../../../src/model/index.js';
import { IF_STATED, noChanges, shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import {
  outlastsNodes,
  RATIO_MAX,
  readAmount,
  readSignal,
  readTarget,
  type Signal,
  type Target,
  UNIT_EXAMPLES,
} from './signal.js';
import { readBehavior, readSpec, SIZE_MAX, type Tracked } from './spec.js';
import type { Behavior, Rules } from './stabilise.js';

export const KUBERNETES = 'kubernetes@1.34';
export const KEDA = 'keda@2.15';

/** The defaults of a ScaledObject. KEDA queries the source of a metric when the autoscaler asks, so there is no delay. */
export const PRESETS = { [KEDA]: { min: 0, max: 100, delay: '0s' } };

/** A step applies while the metric is above or below its threshold. `by` is a number of nodes, or a share of them. */
export interface Step {
  readonly sign: 1 | -1;
  readonly threshold: Target;
  readonly by: number;
  readonly isShare: boolean;
}

function readStep(given: Given): Step {
  const isUp = given.get('above').json !== undefined;
  const [bound, change] = isUp ? ['above', 'add'] : ['below', 'remove'];
  given.fields(
    isUp || given.get('below').json !== undefined ? [bound, change] : ['above', 'add', 'below', 'remove'],
  );
  const by = given.get(change);
  const isShare = String(by.json).endsWith('%');
  return {
    sign: isUp ? 1 : -1,
    threshold: readTarget(given.get(bound)),
    by: isShare ? by.quantity('ratio', RATIO_MAX) : by.count(1),
    isShare,
  };
}

export interface Appointment {
  readonly at: Duration;
  readonly every: Duration;
  readonly min: number;
}

function readAppointment(given: Given): Appointment {
  given.fields(['at', 'every', 'min']);
  const every = given.get('every').json === undefined ? Infinity : given.get('every').quantity('duration');
  if (every === 0) given.get('every').fail('a duration above 0');
  return { at: given.get('at').quantity('duration'), every, min: given.get('min').count(0, SIZE_MAX) };
}

const definitions = {
  like: shared.like(
    ['none', KUBERNETES, KEDA],
    'none',
    'A `spec` implies Kubernetes. KEDA follows its documentation, and was not measured',
  ),
  group: nodes(
    'The node group that this model controls. Its `count` is the initial size, but at least `min` and at most `max`',
  ),
  min: count(
    1,
    'The smallest size. With 0, the first node must be started by `backlog`, `lag` or a metric of another group',
    { max: SIZE_MAX },
  ),
  max: count(10, 'The largest size', { min: 1, max: SIZE_MAX }),
  metric: structured(
    'The metric to scale on, or a list of them: `cpu(G)`, `memory(G)`, `connections(G)`, `utilisation(G.RESOURCE)`, `rate(G)`, `concurrency(G)`, `queue(G)`, `backlog(G)`, `lag(G)`, `availability(G)`, a latency such as `p99(G)`, or a measure such as `mean(G.MEASURE)`. The default is the CPU of the scaled group. `cpu` is a share of `resources.requests.cpu`, or without a request of all cores of a node, or of one if they are unlimited. Machines are scaled by the requests of the nodes that need them',
    (given) => given.items().map(readSignal),
    'metric, or a list of them',
  ),
  target: structured(
    'The value at which to keep each metric, such as `60%` or `100/s`. The CPU, memory, connections, utilisation, rate and concurrency of the scaled group are means over its nodes. Memory is a share of the request. For any other metric, `100 per node` divides it by the number of nodes, and `100` does not',
    (given) => given.items().map(readTarget),
    'value of the metric, or a list of them',
  ),
  adjustments: structured(
    'Step scaling, in place of `target`: a list such as `[{ above: 70%, add: 2 }, { above: 90%, add: 50% }, { below: 30%, remove: 1 }]`. The most extreme step that applies is taken',
    (given) => given.items().map(readStep),
    'list of mappings',
  ),
  cooldown: duration('1min', 'The time after a step during which no other step is taken'),
  schedule: structured(
    'Actions that the model takes at fixed times. These are changes of `min` at given times of the run, such as `[{ at: 7h, min: 20, every: 24h }, { at: 22h, min: 2, every: 24h }]`. Without a metric, the size is always `min`',
    (given) => given.items().map(readAppointment),
    'list of mappings',
  ),
  decisionInterval: duration('15s', 'The time between two decisions'),
  window: shared.window('15s', 'Metrics are averaged over it. A queue length or a lag is sampled at its end'),
  delay: duration('5s', 'The age of a metric when the autoscaler sees it'),
  tolerance: ratio('10%', 'The deviation from the target that causes no change'),
  scaleUpWindow: duration(
    '0s',
    'The group grows only to the smallest size that was recommended in this period',
  ),
  scaleDownWindow: duration(
    '5min',
    'The group shrinks only to the largest size that was recommended in this period',
  ),
  pollingInterval: duration(
    '30s',
    'The time between two checks in which KEDA starts the first node or removes the last',
  ),
  cooldownPeriod: duration('5min', 'The time without an active metric after which KEDA removes all nodes'),
  activation: structured(
    'For each metric, the value that it must exceed to be active, and so to make KEDA start the first node. The default is 0',
    (given) => given.items().map(readAmount),
    'value of the metric, or a list of them',
  ),
  behavior: structured(
    'The `behavior` of a HorizontalPodAutoscaler. As in Kubernetes, setting it selects a different algorithm, even if the value is `{}`',
    readBehavior,
    'mapping',
  ),
  spec: structured(
    'A HorizontalPodAutoscaler or its `spec`, pasted or as the path of a YAML file. It replaces `min`, `max`, `metric`, `target` and `behavior`',
    readSpec,
    'mapping, or the path of a file',
  ),
  metricNames: structured(
    'What the custom metrics of a `spec` stand for, such as `{ jobs_ready: queue(jobs) }`',
    (given) => given.fields().map(([, each]) => readSignal(each).text),
    'mapping from name to metric',
  ),
};

export const params = withChanges(definitions, {
  min: { ...change.more(['overload', 'latency', 'errors'], { start: 1 }), role: 'hardware' },
  max: [change.more(['overload', 'latency', 'errors']), change.less('cost', { givesUp: 'headroom' })],
  target: [change.less(['overload', 'latency']), change.more('cost', { givesUp: 'headroom' })],
  cooldown: [
    change.less('overload'),
    change.more('cost', { ifStated: true, givesUp: 'a fast response to load' }),
  ],
  decisionInterval: change.less('overload'),
  pollingInterval: change.less('latency'),
  cooldownPeriod: [change.more('latency'), change.less('cost', { givesUp: 'a fast response to load' })],
  window: [
    change.less('overload'),
    change.more('cost', { ifStated: true, givesUp: 'a fast response to load' }),
  ],
  scaleUpWindow: [
    change.less('overload'),
    change.more('cost', { start: '1min', givesUp: 'a fast response to load' }),
  ],
  scaleDownWindow: [change.more('latency', { start: '1min' }), change.less('cost', { givesUp: 'headroom' })],
  behavior: change.more('cost', {
    within: 'scaleUp.stabilizationWindowSeconds',
    start: 60,
    givesUp: 'a fast response to load',
  }),
  spec: ['minReplicas', 'maxReplicas', 'spec.minReplicas', 'spec.maxReplicas'].map((within) =>
    change.more('overload', { within }),
  ),
  delay: change.less('overload', IF_STATED),
  tolerance: [
    change.less('overload', IF_STATED),
    change.more('cost', { ifStated: true, givesUp: 'a fast response to load' }),
  ],
  ...noChanges('metric', 'adjustments', 'schedule', 'activation', 'metricNames'),
});

export const measures = { zero: overTime(share('decisions at which every metric was zero')) };

export type Params = ParamsOf<typeof params>;

export interface Plan extends Rules {
  readonly group: string;
  readonly isKubernetes: boolean;
  readonly signals: readonly Signal[];
  readonly tracked: readonly Tracked[];
}

export function planOf(p: Params, group: string, isOfMachines: boolean): Plan {
  if (p.spec !== undefined)
    return { ...p.spec, isKubernetes: true, signals: p.spec.tracked.map(({ signal }) => signal) };
  const unlimited = (window: Duration) => ({ window, policies: [], select: 'Max' }) as const;
  const own: Behavior = { up: unlimited(p.scaleUpWindow), down: unlimited(p.scaleDownWindow) };
  const isKubernetes = isLikeKubernetes(p);
  const rules = { group, min: p.min, max: p.max, isKubernetes, behavior: isKubernetes ? p.behavior : own };
  if (isOfMachines && p.metric === undefined) {
    const signal: Signal = {
      text: `the machines that the nodes on ${group} need`,
      kind: 'machines',
      group,
      unit: 'count',
    };
    return {
      ...rules,
      signals: [signal],
      tracked: [{ signal, target: { value: 1, unit: 'count', isPerNode: true } }],
    };
  }
  const cpu: Signal = { text: `cpu(${group})`, kind: 'cpu', group, part: 'cores', unit: 'ratio' };
  const signals = p.metric ?? ((p.target ?? p.adjustments) ? [cpu] : []);
  return {
    ...rules,
    signals,
    tracked: (p.target ?? []).map((target, i) => ({ signal: signals[i]!, target })),
  };
}

const SPEC_REPLACES = ['metric', 'target', 'adjustments', 'behavior'] as const;

const ACTIVATION = ['pollingInterval', 'cooldownPeriod', 'activation'] as const;

const isLikeKubernetes = (p: Params): boolean => p.like !== 'none' || p.spec !== undefined;

/** Refuses the parameters in `names` if `broken` holds and they differ from their defaults. */
const notWith = (p: Params, broken: boolean, names: readonly (keyof Params)[], why: string) =>
  names.map((name) =>
    rule(
      broken && p[name] !== DEFAULTS[name],
      name,
      `no value, because ${why}`,
      'like',
      'spec',
      'adjustments',
      'target',
    ),
  );

export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  const [scaled, ...more] = groupsOf('group');
  const isKubernetes = isLikeKubernetes(p);
  const common = [
    rule(p.decisionInterval === 0, 'decisionInterval', 'a duration above 0'),
    rule(p.window === 0, 'window', 'a duration above 0'),
    ...notWith(
      p,
      isKubernetes,
      ['scaleUpWindow', 'scaleDownWindow'],
      'Kubernetes takes its windows from behavior',
    ),
    ...notWith(p, p.adjustments === undefined, ['cooldown'], 'it applies only to steps'),
    ...notWith(p, p.spec === undefined, ['metricNames'], 'it applies only to a spec'),
    ...notWith(p, !isKubernetes, ['behavior'], `it applies only with like: ${KUBERNETES} or ${KEDA}`),
    ...notWith(p, p.like !== KEDA, ACTIVATION, `it applies only with like: ${KEDA}`),
  ];
  if (p.spec !== undefined && p.like === KEDA)
    return [
      rule(true, 'spec', 'no value, because a spec is not a ScaledObject; foretell import reads those'),
    ];
  if (p.spec !== undefined)
    return [...common, ...notWith(p, true, [...SPEC_REPLACES, 'min', 'max'], 'the spec replaces it')];
  if (scaled === undefined || more.length > 0 || scaled.isOwn)
    return [rule(true, 'group', 'the name of one other node group')];
  return [...common, ...checkTargets(p, scaled)];
}

/** Checks the metrics, targets and bounds on the size against the group that is scaled. */
function checkTargets(p: Params, scaled: NamedGroup) {
  const isKubernetes = isLikeKubernetes(p);
  const isOfMachines = hostsNodes.of(scaled.model) !== undefined && p.metric === undefined;
  const { signals } = planOf(p, scaled.name, isOfMachines);
  const thresholds = p.target ?? p.adjustments?.map(({ threshold }) => threshold) ?? [];
  const wrong = thresholds.findIndex(
    ({ unit }, i) => unit !== (signals[p.adjustments ? 0 : i]?.unit ?? unit),
  );
  const { text, unit = 'count' } = signals[p.adjustments ? 0 : wrong] ?? {};
  const given = p.adjustments ? 'adjustments' : 'target';
  return [
    ...notWith(
      p,
      isOfMachines,
      ['target', 'adjustments', 'tolerance'],
      'machines are added and removed as their nodes need them',
    ),
    ...notWith(
      p,
      p.adjustments !== undefined,
      ['target', 'tolerance', 'scaleUpWindow', 'scaleDownWindow'],
      'the autoscaler scales by steps',
    ),
    rule(p.min > p.max, 'min', `at most max, which is ${p.max}`),
    rule(
      p.schedule?.some(({ min }) => min > p.max) === true,
      'schedule',
      `sizes of at most max, which is ${p.max}`,
    ),
    rule(
      p.like === KUBERNETES && p.min === 0,
      'min',
      `at least 1, because ${KUBERNETES} does not scale from zero; a spec and like: ${KEDA} do`,
    ),
    rule(
      isKubernetes && p.adjustments !== undefined,
      'adjustments',
      'a target, because Kubernetes has no step scaling',
    ),
    rule(
      p.min === 0 && signals.length > 0 && !signals.some((signal) => outlastsNodes(signal, scaled.name)),
      'min',
      `at least 1, because a group without nodes has no ${signals[0]?.text} that could start one`,
    ),
    rule(
      !isOfMachines && thresholds.length === 0 && (p.metric !== undefined || p.schedule === undefined),
      'target',
      'a target such as 60%, unless there are adjustments or only a schedule',
    ),
    rule(
      p.target !== undefined && p.target.length !== signals.length,
      'target',
      `one target for each metric (${signals.length} in total)`,
    ),
    rule(
      p.adjustments !== undefined && signals.length > 1,
      'metric',
      'one metric, because the autoscaler scales by steps',
    ),
    rule(wrong >= 0, given, `${UNIT_EXAMPLES[unit]}, for ${text}`),
    ...(p.like === KEDA ? checkActivation(p, signals) : []),
  ];
}

function checkActivation(p: Params, signals: readonly Signal[]) {
  const { activation = [], schedule = [] } = p;
  const wrong = signals.find(({ unit }, i) => activation[i]?.value && activation[i].unit !== unit);
  const reachesZero = [p, ...schedule].some(({ min }) => min === 0);
  return [
    ...ACTIVATION.map((name) =>
      rule(
        !reachesZero && p[name] !== DEFAULTS[name],
        name,
        'no value, because it applies only with min: 0',
        'min',
      ),
    ),
    rule(p.pollingInterval === 0, 'pollingInterval', 'a duration above 0'),
    rule(
      p.activation !== undefined && activation.length !== signals.length,
      'activation',
      `one value for each metric (${signals.length} in total)`,
    ),
    rule(
      activation.some(({ isPerNode }) => isPerNode),
      'activation',
      'a value for the whole group, without per node',
    ),
    rule(wrong !== undefined, 'activation', `${UNIT_EXAMPLES[wrong?.unit ?? 'count']}, for ${wrong?.text}`),
  ];
}

/** The values of the parameters that a scenario has not set. */
const DEFAULTS: Partial<Record<keyof Params, unknown>> = {
  min: 1,
  max: 10,
  cooldown: 60e9,
  pollingInterval: 30e9,
  cooldownPeriod: 300e9,
  tolerance: 0.1,
  scaleUpWindow: 0,
  scaleDownWindow: 300e9,
};
