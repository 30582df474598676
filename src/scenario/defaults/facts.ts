/** The facts that a file leaves out, and the same scenario with other values of them. */

import { FACT_UNITS } from '../../analysis/results/fact-units.js';
import { isCost } from '../../analysis/results/reason-kinds.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import { type Distribution, dividedBy, mean, printDistribution } from '../../language/distributions/index.js';
import { printMemory } from '../../language/pod-quantity.js';
import { parseQuantity } from '../../language/quantity.js';
import { notation } from '../../language/quantity-format.js';
import { defaultsOf } from '../../language/read-settings.js';
import { CORES_FACT, type Fact } from '../../model/facts.js';
import { LIFECYCLE, STARTS } from '../../sim/deployments/lifecycle.js';
import { MIB } from '../../sim/pods/collectors.js';
import { MEMORY_USE, type MemoryUse } from '../../sim/pods/memory-use.js';
import { POD } from '../../sim/pods/resources.js';
import { type OperationSteps, OTHER } from '../../sim/steps/compile.js';
import { allSteps } from '../../sim/steps/parts.js';
import type { Work } from '../../sim/steps/work.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { NETWORK } from '../../sim/world/wire/sizes.js';
import type { Expectation } from '../expectations/index.js';
import type { NodeGroup, Scenario } from '../scenario.js';
import { withValueAt } from './apply.js';
import type { FactWatch, Unstated } from './unstated.js';

export type UnstatedFact = Unstated & { readonly watch: FactWatch };

/** A fact with a value, in its unit. */
export type FactValue = readonly [fact: UnstatedFact, value: number];

export const isFact = (each: Unstated): each is UnstatedFact => each.watch?.kind === 'fact';

/** Whether a capacity that is simulated as unlimited hides the effect of a time: that of its work, or that until more nodes run. */
export const occupies = (time: UnstatedFact, capacity: UnstatedFact): boolean =>
  time.watch.unit === 'duration' &&
  capacity.watch.ordinary === Infinity &&
  time.group === capacity.group &&
  [capacity.watch.seenIn, STARTS].includes(time.watch.seenIn);

/** If the fact is the cores of a group, the mean time of its longest `compute` step. Otherwise 0. */
export function longestJobAt({ group, watch }: UnstatedFact, { nodes }: Scenario): Duration {
  if (watch.unit !== 'count' || watch.seenIn !== CORES_FACT.seenIn) return 0;
  const times = Object.values(nodes.find(({ name }) => name === group)!.params)
    .flatMap((each) => (typeof each === 'object' && 'steps' in each ? each.steps : []))
    .flatMap(({ steps }) => [...allSteps(steps)])
    .map((step) => (step.kind === 'compute' ? mean((step as Work<'compute'>).time) : 0));
  return Math.max(0, ...times);
}

/**
 * @param kind that of the declaration
 * @param value the default, as the scenario holds it
 */
export function watchOfFact({ range, seenIn, noun }: Fact, kind: unknown, value: unknown): FactWatch {
  // A structured fact is an amount of CPU, which is tested in whole cores.
  const unit = kind === 'structured' ? 'count' : (FACT_UNITS.find((each) => each === kind) ?? 'duration');
  const [low, high] = range.map((end) => {
    const read =
      unit === 'count' || unit === 'speed'
        ? ({ ok: true, value: Number(end) } as const)
        : parseQuantity(unit === 'memory' ? 'size' : unit, String(end));
    if (read.ok && read.value > 0) return read.value;
    throw new TypeError(`the range of a fact needs a ${unit} above zero, but has ${end}`);
  }) as [number, number];
  const [unfavourable, favourable] = isCost(unit) ? [high, low] : [low, high];
  const distribution = distributionOf(value);
  const ordinary = distribution ? mean(distribution) : typeof value === 'number' ? value : Infinity;
  return { kind: 'fact', unit, ordinary, unfavourable, favourable, seenIn, noun };
}

/** The scenario in which the facts have these values. */
export function withFactValues<S extends Scenario>(scenario: S, values: readonly FactValue[]): S {
  const stating = (group: NodeGroup): NodeGroup =>
    values.reduce(
      (result, [fact, value]) =>
        fact.group !== group.name
          ? result
          : isInner(fact)
            ? withInnerValue(result, [fact, value])
            : (withValueAt(
                fact.path[0] === 'runtime' ? withMemory(result) : result,
                fact.path,
                dataOf(fact, value, group),
              ) as NodeGroup),
      group,
    );
  const expect = scenario.expect.map((each) => values.reduce(withResourceOf, each));
  return {
    ...scenario,
    nodes: scenario.nodes.map((group) =>
      stating(
        values.some(([fact]) => fact.group === group.name && fact.path[0] === 'lifecycle')
          ? withLifecycle(group)
          : group,
      ),
    ),
    clients: scenario.clients.map((group) => values.reduce(withSize, group)),
    expect,
  };
}

/** Whether the fact is a key within a structured parameter. */
const isInner = ({ path }: Unstated): boolean => path[0] === 'params' && path.length > 2;

function withInnerValue(group: NodeGroup, [{ path, watch }, value]: FactValue): NodeGroup {
  const at = (form: 'value' | 'written') => path.toSpliced(2, 0, form);
  const written = withValueAt(group, at('written'), innerText(watch.unit, value));
  return withValueAt(written, at('value'), value) as NodeGroup;
}

/** The value of a key within a structured parameter, as a file states it. */
export function innerText(unit: FactWatch['unit'], value: number): string | number {
  if (unit === 'count' || unit === 'speed') return value;
  if (unit === 'duration') return notation(unit, value);
  if (unit === 'bandwidth') return `${value / 1e6}MB/s`;
  return value % MIB === 0 ? notation('size', value) : `${value / 1e6}MB`;
}

function withSize(clients: ClientGroup, [{ group, path, watch }, value]: FactValue): ClientGroup {
  if (group !== clients.name || watch.transfer === undefined) return clients;
  const table = Object.fromEntries(watch.transfer.entries.map((f) => [f, { kind: 'constant', value }]));
  return withValueAt(clients, path, table) as ClientGroup;
}

/** A group of fixed size restarts as a deployment once it has a start time. */
const withLifecycle = (group: NodeGroup): NodeGroup => ({ lifecycle: defaultsOf(LIFECYCLE), ...group });

/** A group whose memory is not stated gets an ordinary base, without which a file cannot state any other use. */
export function withMemory(group: NodeGroup): NodeGroup {
  const { resources, runtime } = group;
  const base = Math.ceil((BASE_SHARE * (resources?.limits.memory ?? 0)) / MIB) * MIB;
  const memory: MemoryUse = runtime?.memory ?? { ...defaultsOf(MEMORY_USE), base };
  return { ...group, runtime: { ...defaultsOf(POD.runtime.keys), ...runtime, memory } };
}

/** The share of its memory limit that an idle process ordinarily uses. It is an estimate. */
const BASE_SHARE = 0.5;

/** The value in the notation of scenario files. */
export function factText([fact, value]: FactValue, { nodes }: Scenario): string {
  const { unit } = fact.watch;
  if (value === Infinity) return 'unlimited';
  if (isInner(fact)) return String(innerText(unit, value));
  if (unit === 'count') return isPool(fact) ? `pool(${value})` : String(value);
  if (fact.path[0] === 'runtime') return printMemory(Math.round(value));
  if (unit === 'size') return notation(unit, value);
  const data = dataOf(fact, value, withLifecycle(nodes.find(({ name }) => name === fact.group)!));
  const own = distributionOf(data);
  if (computeIn(data)) return `[ compute ${printDistribution(own!)} ]`;
  if (own && own.kind !== 'constant') return printDistribution(own);
  if (unit === 'bandwidth') return bitsText(8 * value);
  return value < SECOND ? `${value / MILLISECOND}ms` : `${value / SECOND}s`;
}

const bitsText = (bits: number): string => (bits < 1e9 ? `${bits / 1e6}Mbps` : `${bits / 1e9}Gbps`);

const isPool = ({ path }: Unstated): boolean => path[0] === 'calls';

/** The value in the form of the default. A distribution keeps its shape. */
function dataOf(fact: UnstatedFact, value: number, group: NodeGroup): unknown {
  if (isPool(fact)) return { kind: 'pool', size: value, queueLimit: Infinity, queueTimeout: Infinity };
  if (fact.path[0] === 'bandwidth') return { in: value, out: value };
  if (fact.path[0] === 'runtime') return value;
  const data = fact.path.reduce((outer: object, key) => Reflect.get(outer, key), group);
  if (typeof data === 'object' && 'written' in data) return { ...data, written: value, value };
  const own = distributionOf(data);
  if (own === undefined) return value;
  const scaled: Distribution =
    own.kind === 'constant' ? { kind: 'constant', value } : dividedBy(own, mean(own) / value);
  if (computeIn(data))
    return { steps: [{ operation: OTHER, steps: [{ ...computeIn(data), time: scaled }] }] };
  return own === data ? scaled : 'other' in data ? { delays: [], other: scaled } : { distribution: scaled };
}

/** The only step of a default list of steps. */
const computeIn = (data: unknown): Work<'compute'> | undefined =>
  (data as { steps?: readonly OperationSteps[] }).steps?.[0]?.steps[0] as Work<'compute'> | undefined;

function distributionOf(data: unknown): Distribution | undefined {
  if (typeof data !== 'object' || data === null) return undefined;
  const { distribution, other, kind } = data as {
    distribution?: Distribution;
    other?: Distribution;
    kind?: string;
  };
  return (
    distribution ??
    other ??
    computeIn(data)?.time ??
    (kind === undefined ? undefined : (data as Distribution))
  );
}

/** A bound on the utilisation of a group also applies to a resource that gets a limit. */
function withResourceOf(bound: Expectation, value: FactValue): Expectation {
  if (bound.kind === 'in every')
    return { ...bound, inner: withResourceOf(bound.inner, value) as typeof bound.inner };
  const [{ group, path, watch }] = value;
  if (bound.kind !== 'bound' || bound.of !== group || !bound.station?.isOfBusiest) return bound;
  const added =
    path[0] === 'bandwidth'
      ? Object.values(NETWORK)
      : path[0] === 'params' && watch.ordinary === Infinity
        ? watch.seenIn
        : undefined;
  const { resource, among = [resource] } = bound.station;
  return added
    ? { ...bound, station: { ...bound.station, among: [...new Set(among.concat(added))] } }
    : bound;
}
