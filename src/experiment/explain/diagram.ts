/** Collects the data of the system diagram from one run. */

import { cellsIn, type Period } from '../../analysis/record/grid.js';
import {
  edgeCounts,
  edgeMetrics,
  edgesIn,
  resourceReader,
  resourcesAt,
} from '../../analysis/record/system.js';
import type { Flow, Resource, TimeSeries } from '../../analysis/record/time-series.js';
import type { Diagram, DiagramEdge, DiagramResource } from '../../analysis/results/diagram.js';
import type { Phase } from '../../analysis/results/phases.js';
import { type DeploymentRecord, isIdle, type RunRecord } from '../../analysis/run-record.js';
import type { Verdict } from '../../analysis/verdict.js';
import { numbersFrom, sumOf } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import type { AnyModel } from '../../model/model.js';
import { groupsInSteps, pullersOf } from '../../scenario/called-groups.js';
import type { Scenario } from '../../scenario/scenario.js';
import { THROTTLED } from '../../sim/pods/resources.js';
import type { Models } from '../run/simulate.js';
import { linksOf, placesOf, roleOf } from './diagram/places.js';

interface Run {
  readonly record: RunRecord;
  /** The verdicts of the scenario's expectations, in order. They may cover more runs than this one. */
  readonly expectations: readonly { readonly verdict: Verdict }[];
  /** The columns of the table of phases. */
  readonly columns: readonly Phase[];
  /** Whether the values of each time window are needed too. */
  readonly hasWindows: boolean;
  /** Whether the experiment fails and a backlog grows without bound. */
  readonly isOverloaded?: boolean;
  /** The faults that reruns have shown to be the cause. */
  readonly causes?: readonly string[] | undefined;
}

/** The periods for which the record is read. */
interface Query {
  readonly series: TimeSeries;
  readonly period: Period;
  readonly windows: readonly Period[];
}

export function diagramOf(scenario: Scenario, models: Models, run: Run): Diagram {
  const { record, causes = [] } = run;
  const series = record.timeSeries;
  const { step } = series.grid;
  const failure = failureOf(scenario, run);
  const phase = phaseOf(run, failure !== undefined);
  const query = {
    series,
    period: { from: Math.round(phase.from_s * SECOND), to: Math.round(phase.to_s * SECOND) },
    windows: numbersFrom(0, run.hasWindows ? Math.ceil(series.end / step) : 0).map((i) => ({
      from: i * step,
      to: Math.min(series.end, (i + 1) * step),
    })),
  };
  const edges = edgesIn(series)
    .map((flow) => edgeOf(query, flow))
    .filter(isBetweenGroups(scenario));
  const faults = faultsOf(record, causes);
  const links = linksOf(scenario, models, edges);
  return {
    phase,
    step_s: step / SECOND,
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
    ].map((group) => ({
      ...group,
      ...throttledOf(query, group.name),
      resources: resourcesAt(series, group.name).map((each) => resourceOf(query, each)),
    })),
    edges: edges.map((edge) => recordsEdge(query, edge, scenario) ?? edge),
    ...(links.length > 0 && { links }),
    faults,
    ...(failure && { failure }),
  };
}

/** The fault, burst or change, or else the worst window of a failure, or else the whole run. */
function phaseOf({ columns, record }: Run, hasFailed: boolean): Phase {
  const kinds = ['fault', 'burst', 'change', ...(hasFailed ? ['worst window'] : []), 'whole run'];
  const [phase] = kinds.flatMap((kind) => columns.filter((column) => column.kind === kind));
  return phase ?? { kind: 'whole run', from_s: 0, to_s: record.timeSeries.end / SECOND };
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

function throttledOf({ series, period }: Query, group: string) {
  const measure = series.measures.find((each) => each.group === group && each.name === THROTTLED);
  const cells = cellsIn(series.grid, measure?.cells ?? [], period);
  const throttled = sumOf(cells, ({ sum }) => sum) / sumOf(cells, ({ count }) => count);
  return throttled > 0 ? { throttled } : {};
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

function resourceOf({ series, period, windows }: Query, resource: Resource): DiagramResource {
  const read = resourceReader(series, resource);
  const { name, utilisation, queue } = read(period);
  const values = windows.map(read);
  return {
    name,
    utilisation,
    queue,
    utilisations: rounded(values.map((each) => each.utilisation ?? 0)),
    queues: rounded(values.map((each) => each.queue)),
  };
}

/** Exclude requests that faults send, because their sender is not a group of the scenario. */
const isBetweenGroups =
  ({ clients, nodes }: Scenario) =>
  ({ from, to }: DiagramEdge) =>
    [from, to].every((end) => [...clients, ...nodes].some(({ name }) => name === end));

function edgeOf({ series, period, windows }: Query, flow: Flow): DiagramEdge {
  const edge = edgeMetrics(series, flow, period);
  const values = windows.map((window) => edgeCounts(series, flow, window));
  const rateOf = (each: (typeof values)[number]) => each.rate_per_s + each.oneWay_per_s;
  const retriesOf = (each: (typeof values)[number]) => each.rate_per_s * each.retriesPerCall;
  return {
    from: edge.from,
    to: edge.to,
    isOneWay: flow.cells.every((cell) => cell?.oneWay === cell?.due),
    rate_per_s: rateOf(edge),
    retries_per_s: retriesOf(edge),
    failed: edge.attemptsFailed,
    p50_ms: edge.p50.value_ms,
    p99_ms: edge.p99.value_ms,
    rates_per_s: rounded(values.map(rateOf)),
    retryRates_per_s: rounded(values.map(retriesOf)),
    failures: rounded(values.map(({ attemptsFailed }) => attemptsFailed)),
  };
}

/** For a group that pulls its work, replaces the edge of its fetch requests with a reverse edge for the records. */
function recordsEdge(
  { series, period, windows }: Query,
  { from, to }: DiagramEdge,
  scenario: Scenario,
): DiagramEdge | undefined {
  const jobs = series.flows.find(({ kind, group }) => kind === 'consumer' && group === from);
  if (jobs === undefined || !pullersOf(scenario, to).includes(from)) return undefined;
  const { params } = scenario.nodes.find(({ name }) => name === from)!;
  // If the group also publishes to that queue, keep the edge, because it carries those requests too.
  if (Object.values(params).flatMap(groupsInSteps).includes(to)) return undefined;
  const rateOf = (within: Period) => edgeCounts(series, jobs, within).rate_per_s;
  return {
    from: to,
    to: from,
    isOneWay: true,
    retries_per_s: 0,
    failed: 0,
    p50_ms: null,
    p99_ms: null,
    rate_per_s: rateOf(period),
    rates_per_s: rounded(windows.map(rateOf)),
    retryRates_per_s: [],
    failures: [],
  };
}
