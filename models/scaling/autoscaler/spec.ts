/** Reads a HorizontalPodAutoscaler of Kubernetes (`autoscaling/v2`), or its `spec`, or its `behavior`. */
import { type Given, SECOND } from '../../../src/model/index.js';
import { isOfEachNode, outlastsNodes, readSignal, type Signal, type Target } from './signal.js';
import type { Behavior, Direction, Policy } from './stabilise.js';

export interface Tracked {
  readonly signal: Signal;
  /** A target of the unit `count` is in cores for CPU, and in bytes for memory. */
  readonly target: Target;
}

export interface Spec {
  readonly group: string;
  readonly min: number;
  readonly max: number;
  readonly tracked: readonly Tracked[];
  readonly behavior: Behavior | undefined;
}

export const SIZE_MAX = 10_000;

const per15s = (type: Policy['type'], value: number): Policy => ({ type, value, period: 15 * SECOND });

const DEFAULTS: Behavior = {
  up: { window: 0, policies: [per15s('Pods', 4), per15s('Percent', 100)], select: 'Max' },
  down: { window: 300 * SECOND, policies: [per15s('Percent', 100)], select: 'Max' },
};

const optional = <T>(given: Given, read: (given: Given) => T): T | undefined =>
  given.json === undefined ? undefined : read(given);

export function readBehavior(given: Given): Behavior {
  given.fields(['scaleUp', 'scaleDown']);
  return {
    up: readDirection(given.get('scaleUp'), DEFAULTS.up),
    down: readDirection(given.get('scaleDown'), DEFAULTS.down),
  };
}

function readDirection(given: Given, defaults: Direction): Direction {
  given.fields(['stabilizationWindowSeconds', 'policies', 'selectPolicy', 'tolerance']);
  const policies = given.get('policies').items().map(readPolicy);
  const tolerance = optional(given.get('tolerance'), (each) =>
    /^[0.]+m?$/.test(each.text()) ? 0 : quantityOf(each),
  );
  return {
    ...(tolerance !== undefined && { tolerance }),
    window:
      optional(given.get('stabilizationWindowSeconds'), (each) => each.count(0, 3600) * SECOND) ??
      defaults.window,
    policies: policies.length > 0 ? policies : defaults.policies,
    select: optional(given.get('selectPolicy'), (each) => each.choice(['Max', 'Min', 'Disabled'])) ?? 'Max',
  };
}

function readPolicy(given: Given): Policy {
  given.fields(['type', 'value', 'periodSeconds']);
  const period = given.get('periodSeconds').count(1, 1800) * SECOND;
  return { type: given.get('type').choice(['Pods', 'Percent']), value: given.get('value').count(1), period };
}

export function readSpec(parameter: Given): Spec {
  const whole = parameter.orFile();
  const given = whole.get('spec').json === undefined ? whole : whole.get('spec');
  given.fields([
    'scaleTargetRef',
    'minReplicas',
    'maxReplicas',
    'metrics',
    'behavior',
    'targetCPUUtilizationPercentage',
  ]);
  const named =
    parameter.param('group').json === undefined
      ? given.get('scaleTargetRef').get('name')
      : parameter.param('group');
  if (named.json === undefined)
    named.fail('the name of the group to scale', 'name it here, or in the parameter group');
  const { name: group } = named.group(named.items()[0]!.text());
  const min = optional(given.get('minReplicas'), (each) => each.count(0, SIZE_MAX)) ?? 1;
  const max = given.get('maxReplicas').count(Math.max(1, min), SIZE_MAX);
  const tracked = given
    .get('metrics')
    .items()
    .map((each) => readMetric(each, group));
  const percent = optional(given.get('targetCPUUtilizationPercentage'), (each) => each.count(1)) ?? 80;
  if (tracked.length === 0) tracked.push(resource(given, `cpu(${group})`, percent / 100, 'ratio'));
  if (min === 0 && !tracked.some(({ signal }) => outlastsNodes(signal, group)))
    given
      .get('minReplicas')
      .fail(
        'at least 1, because only an Object or External metric from outside the group can start its first node',
      );
  return { group, min, max, tracked, behavior: optional(given.get('behavior'), readBehavior) };
}

const resource = (given: Given, metric: string, value: number, unit: 'ratio' | 'count'): Tracked => ({
  signal: readSignal(given.with(metric)),
  target: { value, unit, isPerNode: false },
});

function readMetric(given: Given, group: string): Tracked {
  const type = given.get('type').choice(['Resource', 'ContainerResource', 'Pods', 'Object', 'External']);
  const source = given.get(type[0]!.toLowerCase() + type.slice(1));
  const target = source.get('target');
  const kind = target.get('type').choice(['Utilization', 'AverageValue', 'Value']);
  const amount = () => quantityOf(target.get(kind === 'Value' ? 'value' : 'averageValue'));
  if (type.endsWith('Resource')) {
    const metric = `${source.get('name').choice(['cpu', 'memory'])}(${group})`;
    return kind === 'Utilization'
      ? resource(given, metric, target.get('averageUtilization').count(1) / 100, 'ratio')
      : resource(given, metric, amount(), 'count');
  }
  const name = source.get('metric').get('name');
  const mapped = given.param('metricNames').get(name.text());
  if (mapped.json === undefined && !name.text().includes('('))
    name.fail(
      'a metric of the simulation',
      `say what it stands for, as in metricNames: { ${name.text()}: rate(${group}) }`,
    );
  const signal = readSignal(mapped.json === undefined ? name : mapped);
  if (type === 'Pods' && !isOfEachNode(signal, group))
    name.fail(`a metric that each node of ${group} has, such as rate(${group}) or concurrency(${group})`);
  const value = amount() * (signal.unit === 'duration' ? SECOND : 1);
  return { signal, target: { value, unit: signal.unit, isPerNode: kind === 'AverageValue' } };
}

const SUFFIXES: Readonly<Record<string, number>> = {
  '': 1,
  m: 1e-3,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  Ki: 1024,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
};

/** Reads a quantity of Kubernetes, such as `500m` or `1k`. */
function quantityOf(given: Given): number {
  const [, digits, suffix = '?'] = /^([\d.]+)([a-zA-Z]*)$/.exec(given.text()) ?? [];
  const value = Number(digits) * (SUFFIXES[suffix] ?? NaN);
  return value > 0 ? value : given.fail('a positive quantity such as 100, 500m or 2k');
}
