/** The metrics on which an autoscaler can scale, and their targets. */

import type { Given, ScopeGroup } from '../../../src/model/index.js';
import { quantileNamed } from '../../../src/model/index.js';

export type Unit = 'ratio' | 'rate' | 'count' | 'duration';

/** A metric of one group. `part` is a resource, a gauge or a measure of that group. */
export interface Signal {
  readonly text: string;
  readonly kind:
    | 'cpu'
    | 'memory'
    | 'connections'
    | 'utilisation'
    | 'rate'
    | 'concurrency'
    | 'queue'
    | 'gauge'
    | 'machines'
    | 'availability'
    | 'latency'
    | 'measure';
  readonly group: string;
  readonly part?: string | undefined;
  /** For `latency` and `measure`: a quantile from 0 to 1, or the mean. */
  readonly statistic?: number | 'mean';
  readonly unit: Unit;
}

export interface Target {
  /** In ns, per second, as a ratio or as a plain number. */
  readonly value: number;
  readonly unit: Unit;
  /** Whether the metric is divided by the number of nodes before it is compared with the target. */
  readonly isPerNode: boolean;
}

const NAMES = [
  'cpu',
  'memory',
  'connections',
  'utilisation',
  'rate',
  'concurrency',
  'queue',
  'availability',
  'mean',
  'max',
  'p50',
  'p95',
  'p99',
];
const EXAMPLES =
  'a metric such as cpu(api), rate(api), concurrency(api), queue(jobs), lag(jobs) or p99(users)';
const UNITS = { duration: 'duration', count: 'count', share: 'ratio' } as const;

export function readSignal(given: Given): Signal {
  const text = given.text().trim();
  const [, name = '', of = '', part] =
    /^([\w.-]+)\(\s*([\w-]+)(?:\.([\w -]+?))?\s*\)$/.exec(text) ?? given.fail(EXAMPLES);
  const group = given.group(of);
  const base = { text, group: of };
  const statistic = statisticOf(name);
  if (statistic !== undefined) {
    if (part === undefined) return { ...base, kind: 'latency', statistic, unit: 'duration' };
    const measure =
      group.measures[part] ?? given.failChoice(`a measure of ${of}`, part, Object.keys(group.measures));
    return { ...base, kind: 'measure', part, statistic, unit: UNITS[measure.kind] };
  }
  if (name === 'memory') return { ...base, kind: name, unit: unitOfMemory(given, group, part) };
  if (name === 'utilisation' || name === 'concurrency' || name === 'cpu' || name === 'queue') {
    const resource = resourceOf(given, group, name === 'cpu' ? 'cores' : part, name === 'queue');
    return {
      ...base,
      kind: name,
      part: resource,
      unit: name === 'cpu' || name === 'utilisation' ? 'ratio' : 'count',
    };
  }
  const gauge = group.gauges[name];
  if (name !== 'rate' && name !== 'availability' && name !== 'connections' && gauge === undefined)
    return given.failChoice(`a metric of ${of}`, name, [...NAMES, ...Object.keys(group.gauges)]);
  if (part !== undefined) return given.fail(`a whole group, as in ${name}(${of})`);
  if (gauge !== undefined) return { ...base, kind: 'gauge', part: name, unit: gauge.kind };
  if (name === 'connections') return { ...base, kind: name, unit: 'count' };
  return name === 'rate'
    ? { ...base, kind: name, unit: 'rate' }
    : { ...base, kind: 'availability', unit: 'ratio' };
}

/** Memory is measured as a share of the request. */
function unitOfMemory(given: Given, { name, memory }: ScopeGroup, part: string | undefined): Unit {
  if (part !== undefined) given.fail(`a whole group, as in memory(${name})`);
  if (memory === undefined)
    given.fail(
      'a group whose memory is stated',
      `add runtime: { memory: { base: 128Mi, perRequest: 1Mi } } to ${name}`,
    );
  if (!memory.hasRequest)
    given.fail('a group with a memory request', `add resources: { requests: { memory: 512Mi } } to ${name}`);
  return 'ratio';
}

function statisticOf(name: string): Signal['statistic'] {
  if (name === 'mean' || name === 'max') return name === 'max' ? 1 : name;
  return quantileNamed(name);
}

function resourceOf(
  given: Given,
  { name, resources, isQueue }: ScopeGroup,
  part: string | undefined,
  mayBeQueue: boolean,
) {
  if (mayBeQueue && isQueue && part === undefined) return undefined;
  if (part === undefined) return resources[0] ?? given.fail(`a group with resources, which ${name} is not`);
  return resources.includes(part) ? part : given.failChoice(`a resource of ${name}`, part, resources);
}

/**
 * The limit for percentages. It exceeds 100 %, because CPU usage can be many times the request, and a step can add many
 * times the current size.
 */
export const RATIO_MAX = 1000;

const PER_NODE = /\s+per node$/;

export function readTarget(given: Given): Target {
  const target = readAmount(given);
  return target.value > 0 ? target : given.fail('a value above 0');
}

/** Reads `60%`, `100/s`, `200ms` or `30`, each optionally followed by `per node`. */
export function readAmount(given: Given): Target {
  const text = given.text().trim();
  const amount = text.replace(PER_NODE, '');
  const unit = amount.endsWith('%')
    ? 'ratio'
    : amount.includes('/')
      ? 'rate'
      : /^[\d.]+$/.test(amount)
        ? 'count'
        : 'duration';
  const value = unit === 'count' ? Number(amount) : given.with(amount).quantity(unit, RATIO_MAX);
  return Number.isNaN(value) ? given.fail('a number') : { value, unit, isPerNode: amount !== text };
}

export const UNIT_EXAMPLES: Readonly<Record<Unit, string>> = {
  ratio: 'a percentage such as 60%',
  rate: 'a rate such as 100/s',
  count: 'a number such as 10',
  duration: 'a duration such as 200ms',
};

/** Whether the metric can have a value while the scaled group has no nodes. A gauge is read where the work waits. */
export const outlastsNodes = ({ kind, group }: Signal, scaled: string): boolean =>
  group !== scaled || kind === 'machines' || kind === 'gauge';

export const OF_EACH_NODE = ['cpu', 'memory', 'connections', 'utilisation', 'rate', 'concurrency'] as const;

/**
 * Whether the metric has a value for each node of the scaled group. The autoscaler then uses the mean of these values.
 */
export const isOfEachNode = ({ kind, group }: Signal, scaled: string): boolean =>
  group === scaled && OF_EACH_NODE.some((each) => each === kind);
