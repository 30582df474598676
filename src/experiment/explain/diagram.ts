/** Collects the data of the system diagram from one run. */

import { quantileOf } from '../../analysis/metrics/histogram.js';
import {
  type Metrics,
  type OperationStats,
  requestsOf,
  statsOf,
  timeOf,
  windowsOf,
} from '../../analysis/metrics/metrics.js';
import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import { sampleMean } from '../../analysis/metrics/sample.js';
import type { Diagram, DiagramEdge } from '../../analysis/results/diagram.js';
import type { EdgeMetrics, System } from '../../analysis/results/system.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { type DeploymentRecord, isIdle } from '../../analysis/run-record.js';
import type { Verdict } from '../../analysis/verdict.js';
import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { AnyModel } from '../../model/model.js';
import { groupsInSteps, pullersOf } from '../../scenario/called-groups.js';
import type { Scenario } from '../../scenario/scenario.js';
import { CPU_LIMIT, THROTTLED } from '../../sim/pods/resources.js';
import type { Load, NodeLoad } from '../../sim/spans/loads.js';
import { ratio } from '../../sim/spans/series.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import type { Models } from '../run/simulate.js';
import { linksOf, placesOf, roleOf } from './diagram/places.js';
import { busiestOf } from './utilisation.js';

/** A smaller share of throttled periods is not drawn. */
const THROTTLED_MIN = 0.01;

interface Run {
  readonly record: RunRecord;
  /** The verdicts of the scenario's expectations, in order. They may cover more runs than this one. */
  readonly expectations: readonly { readonly verdict: Verdict }[];
  /** The result of span tracing, if the run was traced. */
  readonly system: System | undefined;
  readonly metrics: Metrics;
  /** Whether the experiment fails and a backlog grows without bound. */
  readonly isOverloaded?: boolean;
  /** The load on each edge of `system`. If it is `undefined`, the edges of `system` have no time windows. */
  readonly loads?: readonly Load[] | undefined;
  readonly nodeLoads?: readonly NodeLoad[] | undefined;
  /** The faults that reruns have shown to be the cause. */
  readonly causes?: readonly string[] | undefined;
}

const NO_LOAD: Load = { rates_per_s: [], retryRates_per_s: [], failures: [] };

export function diagramOf(scenario: Scenario, models: Models, run: Run): Diagram {
  const { record, metrics, system, loads, nodeLoads = [], causes = [] } = run;
  const hasWindows = system === undefined || loads !== undefined;
  const used = resourcesIn(metrics).filter(
    ({ time, offered, waiting, busy }) => time > 0 && offered + waiting + busy > 0,
  );
  // The health checks of a DNS or anycast group are not requests, so they are drawn as a link instead of an edge.
  const carriesRequests = ({ from, rate_per_s }: DiagramEdge) =>
    rate_per_s > 0 || !scenario.nodes.some(({ name, model }) => name === from && roleOf(models.get(model)!));
  const edges =
    system?.edges
      .map((edge, i) => tracedEdge(edge, loads?.[i] ?? NO_LOAD))
      .filter(carriesRequests)
      .filter(isBetweenGroups(scenario)) ?? scenario.clients.map((client) => clientEdge(client, metrics));
  const resources = (name: string) =>
    used
      .filter(({ group }) => group === name)
      .map((each) => resourceOf(hasWindows ? each : { ...each, windows: [] }, metrics, nodeLoads));
  const failure = failureOf(scenario, run);
  const busiest = busiestOf(scenario, used);
  const faults = faultsOf(record, causes);
  const links = linksOf(scenario, models, edges);
  return {
    step_s: metrics.step / SECOND,
    groups: [
      ...scenario.clients.map((group) => ({
        name: group.name,
        kind: 'client' as const,
        count: 1,
        ...placesOf(scenario, group, faults),
      })),
      ...scenario.nodes.map(({ name, model, count, params, placement }) => ({
        name,

        kind: roleOf(models.get(model)!) ?? kindOf(models.get(model)!, params),
        ...sizeOf(
          record.deployments?.find(({ group }) => group === name),
          count,
        ),
        ...placesOf(scenario, { name, count, placement }, faults),
      })),
    ].map((group) => {
      const own = resources(group.name);
      return { ...group, ...throttledOf(record, group.name, own), resources: own };
    }),
    edges: edges.map((edge) => recordsEdge(edge, scenario, used, metrics) ?? edge),
    ...(links.length > 0 && { links }),
    faults,
    ...(busiest && { busiest: busiest.group }),
    ...(failure && { failure }),
  };
}

const faultsOf = ({ faults, endedAt }: RunRecord, causes: readonly string[]) =>
  faults
    .filter((fault) => !isIdle(fault) && fault.notReached !== true)
    .map(({ kind, text, nodes, from, to }) => ({
      text,
      kind,
      nodes,
      from_s: from / SECOND,
      to_s: Math.min(to, endedAt) / SECOND,
      isCause: causes.includes(text),
    }));

/** What failed. Only the search for a remedy adds a cause. */
function failureOf({ expect }: Scenario, { expectations, record, isOverloaded }: Run): Diagram['failure'] {
  const [violation] = record.violations;
  const failed = expect.find((_, i) => expectations[i]!.verdict === 'fail');
  const expectation = failed?.text ?? (violation && `invariant(${violation.group}.${violation.rule})`);
  if (expectation !== undefined) return { expectation };
  return isOverloaded ? {} : undefined;
}

function throttledOf(
  { measures }: RunRecord,
  name: string,
  resources: Diagram['groups'][number]['resources'],
) {
  const limit = resources.find((each) => each.name === CPU_LIMIT);
  const periods = limit && measures.find(({ group, key }) => group === name && key === THROTTLED);
  const share = periods === undefined ? 0 : sampleMean(periods);
  if (!(share >= THROTTLED_MIN)) return {};
  const { utilisation, utilisations } = limit!;
  const windows = periods!.windows!.slice(0, utilisations.length);
  const shares = windows.map(({ count, sum }) => (count === 0 ? null : rounded([sum / count])[0]!));
  return { throttled: { share, shares, utilisation: utilisation ?? 0, utilisations } };
}

const sizeOf = (deployment: DeploymentRecord | undefined, count: number) =>
  deployment === undefined
    ? { count }
    : {
        count: deployment.changes.reduce((most, { desired }) => Math.max(most, desired), count),
        countMin: deployment.changes.reduce((least, { desired }) => Math.min(least, desired), count),
      };

const kindOf = ({ kind = 'service' }: AnyModel, settings: Scenario['nodes'][number]['params']) =>
  typeof kind === 'string' ? kind : kind(settings);

/** Three digits are all that the diagram shows. */
const rounded = (values: readonly number[]) => values.map((value) => Number(value.toPrecision(3)));

const lengthOf = ({ step, duration }: Metrics, window: number) => Math.min(step, duration - window * step);

function resourceOf(resource: ResourceMetrics, metrics: Metrics, nodeLoads: readonly NodeLoad[]) {
  const { group, name, time, waiting, windows } = resource;
  const members = nodeLoads
    .filter((each) => each.group === group && each.resource === name)
    .map(({ node, utilisations, queues }) => ({
      node,
      utilisations: rounded(utilisations),
      queues: rounded(queues),
    }));
  const utilisation = utilisationOf(resource) ?? null;
  // The unit of busy time differs between resources, so scale it to match the utilisation after the warm-up.
  const measured = (i: number) =>
    Math.min(1, Math.max(0, 1 - (metrics.warmUp - i * metrics.step) / lengthOf(metrics, i)));
  const busy = sumOf([...windows.keys()], (i) => windows[i]!.busy * measured(i));
  const scale = ratio((utilisation ?? 0) * time, busy);
  return {
    name,
    utilisation,
    queue: waiting / time,
    utilisations: rounded(
      windows.map((each, i) => Math.min(1, ratio(scale * each.busy, lengthOf(metrics, i)))),
    ),
    queues: rounded(windows.map((each, i) => ratio(each.waiting, lengthOf(metrics, i)))),
    ...(members.length > 0 && { members }),
  };
}

/** Exclude requests that faults send, because their sender is not a group of the scenario. */
const isBetweenGroups =
  ({ clients, nodes }: Scenario) =>
  ({ from, to }: DiagramEdge) =>
    [from, to].every((end) => [...clients, ...nodes].some(({ name }) => name === end));

const tracedEdge = (edge: EdgeMetrics, load: Load): DiagramEdge => ({
  from: edge.from,
  to: edge.to,
  isOneWay: edge.oneWay_per_s > 0 && edge.attempts_per_s === 0,
  // An edge that only receives retries or hedges has attempts but no calls of its own.
  rate_per_s: edge.rate_per_s + edge.oneWay_per_s || edge.attempts_per_s,
  retries_per_s: edge.rate_per_s * edge.retriesPerCall,
  failed: edge.failed,
  p50_ms: edge.p50.value_ms,
  p99_ms: edge.p99.value_ms,
  rates_per_s: rounded(load.rates_per_s),
  retryRates_per_s: rounded(load.retryRates_per_s),
  failures: rounded(load.failures),
});

/** For a group that pulls its work, replaces the edge of its fetch requests with a reverse edge for the records. */
function recordsEdge(
  { from, to }: DiagramEdge,
  scenario: Scenario,
  used: readonly ResourceMetrics[],
  metrics: Metrics,
): DiagramEdge | undefined {
  const inputs = used.filter(({ group, isInput }) => group === from && isInput);
  if (inputs.length === 0 || !pullersOf(scenario, to).includes(from)) return undefined;
  const { params } = scenario.nodes.find(({ name }) => name === from)!;
  // If the group also publishes to that queue, keep the edge, because it carries those requests too.
  if (Object.values(params).flatMap(groupsInSteps).includes(to)) return undefined;
  const rates = inputs[0]!.windows.map(
    (_, i) => (sumOf(inputs, ({ windows }) => windows[i]?.completed ?? 0) * SECOND) / lengthOf(metrics, i),
  );
  return {
    from: to,
    to: from,
    isOneWay: true,
    retries_per_s: 0,
    failed: 0,
    p50_ms: null,
    p99_ms: null,
    ...NO_LOAD,
    rate_per_s: sumOf(inputs, ({ completed, time }) => (completed * SECOND) / time),
    rates_per_s: rounded(rates),
  };
}

function clientEdge({ name, target }: ClientGroup, metrics: Metrics): DiagramEdge {
  const all = statsOf(metrics, name, undefined, 'always');
  const windows = windowsOf(metrics, name, undefined);
  const failed = (stats: OperationStats) => ratio(stats.fail + stats.info, requestsOf(stats));
  const latency = (quantile: number) => {
    const value = quantileOf(all.latency, quantile) ?? Infinity;
    return value === Infinity ? null : value / MILLISECOND;
  };
  return {
    from: name,
    to: target,
    isOneWay: false,
    rate_per_s: ratio(requestsOf(all) * SECOND, timeOf(metrics, 'always', name)),
    retries_per_s: 0,
    failed: failed(all),
    p50_ms: latency(0.5),
    p99_ms: latency(0.99),
    rates_per_s: rounded(windows.map((each, i) => (requestsOf(each) * SECOND) / lengthOf(metrics, i))),
    retryRates_per_s: [],
    failures: rounded(windows.map(failed)),
  };
}
