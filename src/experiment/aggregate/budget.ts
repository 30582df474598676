/**
 * Latency budgets: how much each station contributes to an operation's latency.
 *
 * Follows the routes from the clients' target. Where a service does steps for an operation, each step has a part of its
 * own, so that calls to others are told apart from its own work. Only means add up; the rest is the network and operations
 * that never reached a station. There is no budget if a node on the way is not a station, because its share is unknown.
 */

import {
  countOf,
  finiteCountOf,
  type Histogram,
  meanOf,
  quantileOf,
} from '../../analysis/metrics/histogram.js';
import { type Metrics, tallyOf } from '../../analysis/metrics/metrics.js';
import type { StationMetrics } from '../../analysis/metrics/station.js';
import type { ReportData } from '../../analysis/results/result.js';
import { sumOf } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import { CALL } from '../../sim/steps/index.js';

type Part = ReportData['latencyBudget'][number];

const NS_PER_MS = 1e6;

export function budgetOf(scenario: Scenario, merged: Metrics): readonly Part[] {
  return scenario.clients.flatMap(({ name, target }) => {
    const hops = wayFrom(target, scenario).map((group) => stationOf(merged, group));
    const { latency } = tallyOf(merged, name, undefined, 'always');
    const operations = finiteCountOf(latency);
    const shared = scenario.clients.some((other) => other.name !== name && other.target === target);
    if (shared || operations === 0 || !hops.every((hop) => hop !== undefined)) return [];
    const parts = hops.flatMap((hop) => partsOf(name, hop, operations));
    const rest = meanOf(latency)! / NS_PER_MS - parts.reduce((sum, { mean_ms }) => sum + mean_ms, 0);
    return [
      ...parts,
      { client: name, hop: 'network and the rest', part: 'rest', mean_ms: Math.max(0, rest), p99_ms: null },
    ];
  });
}

/** The strictest bound on each client group's p99 latency. */
export function limitsOf({ clients, expect }: Scenario): NonNullable<ReportData['budgetLimits']> {
  return clients.flatMap(({ name }) => {
    const limits = expect.flatMap((each) =>
      each.kind === 'bound' &&
      each.of === name &&
      each.operation === undefined &&
      each.metric.kind === 'quantile' &&
      each.metric.quantile === 0.99 &&
      each.comparison.startsWith('<')
        ? [each.bound / NS_PER_MS]
        : [],
    );
    return limits.length === 0 ? [] : [{ client: name, limit_ms: Math.min(...limits) }];
  });
}

/** Node groups in the order of the route. */
function wayFrom(first: string, { nodes }: Scenario): readonly string[] {
  const way = [first];
  for (const name of way) {
    const params = nodes.find((group) => group.name === name)?.params ?? {};
    for (const setting of Object.values(params))
      if (typeof setting === 'object' && 'routes' in setting)
        for (const { group } of setting.routes) if (!way.includes(group)) way.push(group);
  }
  return way;
}

/** The first resource of a group is its station. */
const stationOf = ({ stations }: Metrics, group: string): StationMetrics | undefined =>
  [...stations.values()].find((station) => station.group === group);

/** Time per operation; a station that is visited twice counts twice. */
function partsOf(client: string, station: StationMetrics, operations: number): readonly Part[] {
  const { group, all } = station;
  const sum = (times: Histogram) => ((meanOf(times) ?? 0) * countOf(times)) / NS_PER_MS;
  const wait = sum(all.wait) / operations;
  const service = sum(all.sojourn) / operations - wait;
  const steps = stepsOf(station);
  if (steps.length > 1 || steps.some(({ part }) => part === 'calls')) {
    const total = sumOf(steps, ({ time }) => time);
    return [
      {
        client,
        hop: `${group}: wait for ${station.resource}`,
        part: 'wait',
        mean_ms: wait,
        p99_ms: msAt99(all.wait),
      },
      ...steps.map(({ name, part, time, p99_ms }): Part => {
        // The steps fill the whole service time. Their own sums differ a little from it at the ends of the window.
        return { client, hop: `${group}: ${name}`, part, mean_ms: (service * time) / total, p99_ms };
      }),
    ];
  }
  const hop = { client, hop: group, p99_ms: msAt99(all.sojourn) };
  return [
    { ...hop, part: 'wait', mean_ms: wait },
    { ...hop, part: 'service', mean_ms: service },
  ];
}

/** The steps of a service that took any time. */
function stepsOf({ steps }: StationMetrics) {
  return [...steps].flatMap(([name, times]) => {
    const time = (meanOf(times) ?? 0) * countOf(times);
    const part: Part['part'] = name.startsWith(CALL) ? 'calls' : 'service';
    return time === 0 ? [] : [{ name, part, time, p99_ms: msAt99(times) }];
  });
}

function msAt99(times: Histogram): number | null {
  const p99 = quantileOf(times, 0.99);
  return p99 === undefined ? null : p99 / NS_PER_MS;
}
