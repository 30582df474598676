/**
 * Predicts staleness and latency of quorum systems. It uses the WARS model if requests go to all replicas, and
 * k-staleness if they go to random replicas.
 *
 * The prediction requires zero network and disk latency, and that every node of the group is a replica. It is
 * computed by Monte Carlo trials with a fixed seed.
 */

import {
  kStaleness,
  missProbability,
  type Quorum,
  type WarsResult,
  wars,
} from '../../../src/analysis/stats/theory.js';
import type { MeasuresSpec } from '../../../src/model/index.js';
import type { Distribution, NodeGroup, ParamSetting, Predictor, Scenario } from '../../../src/plugin.js';
import { afterName, mean } from '../../../src/plugin-private.js';
import { type Quorums, quorumsTrait } from '../quorums-trait.js';

const TRIALS = 200_000;
const NS_PER_MS = 1e6;

export const quorumTheory: Predictor = (scenario, models, quantiles) => {
  const { latency } = scenario.network;
  if (latency.kind !== 'constant' || latency.value !== 0 || scenario.regions !== undefined) return [];
  return scenario.nodes.flatMap((group) => {
    const model = models.get(group.model);
    const names = quorumsTrait.of(model);
    const params = names?.plain(group.params);
    if (model === undefined || names === undefined || params === undefined || mean(group.disk.sync) > 0)
      return [];
    const delays = [names.write, names.ack, names.read, names.response].map((name) =>
      delayOf(group.params[name]),
    );
    const quorum = quorumOf(group, names);
    const titleOf = (measure: string): string => (model.measures as MeasuresSpec)[measure]!.doc;
    if (params === 'random')
      return delays.every((each) => mean(each) === 0) ? versionRows(group.name, quorum, names, titleOf) : [];
    const [write, ack, read, response] = delays as [Distribution, Distribution, Distribution, Distribution];
    const result = wars({ ...quorum, write, ack, read, response, trials: TRIALS });
    return [
      ...visibleRows(group, names.probes, titleOf(names.sees), result),
      ...latencyRows(scenario, group.name, result, quantiles),
    ];
  });
};

/** Returns the distribution of a delay parameter, or an infinite delay if the parameter is not a distribution. */
const delayOf = (setting: ParamSetting | undefined): Distribution =>
  typeof setting === 'object' && 'distribution' in setting
    ? setting.distribution
    : { kind: 'constant', value: Infinity };

function quorumOf({ count, params }: NodeGroup, names: Quorums): Quorum {
  const number = (name: string) => params[name] as number;
  const replicas = number(names.replicas);
  const all = replicas === 0 || replicas > count ? count : replicas;
  return { replicas: all, r: Math.min(all, number(names.r)), w: Math.min(all, number(names.w)) };
}

type Rows = ReturnType<typeof quorumTheory>;

function visibleRows(
  { name, params }: NodeGroup,
  probes: string,
  title: string,
  { consistentAt }: WarsResult,
): Rows {
  const setting = params[probes];
  const times = typeof setting === 'object' && 'durations' in setting ? setting.durations : [];
  return [...new Set(times)]
    .sort((a, b) => a - b)
    .map((after) => {
      const metric = afterName(title, after);
      return [{ metric, of: name, operation: 'all' }, consistentAt(after).value];
    });
}

/** Latency rows, for the reads and writes of clients that do not retry, at quantiles below the timeout. */
function latencyRows(
  { clients }: Scenario,
  target: string,
  result: WarsResult,
  quantiles: readonly number[],
): Rows {
  const latencies = { read: result.readLatency, write: result.writeLatency };
  return clients
    .filter((client) => client.target === target && client.attempts === 1)
    .flatMap(({ name, operations, timeout }) =>
      operations.flatMap(({ f }) => {
        if (f !== 'read' && f !== 'write') return [];
        const operation = operations.length === 1 ? 'all' : f;
        return quantiles
          .map((quantile) => ({ quantile, latency: latencies[f](quantile).value }))
          .filter(({ latency }) => latency < timeout)
          .map(({ quantile, latency }) => {
            const row = { metric: 'latency', of: name, operation, quantile };
            return [row, latency / NS_PER_MS] as const;
          });
      }),
    );
}

function versionRows(
  of: string,
  quorum: Quorum,
  { misses, within }: Quorums,
  titleOf: (measure: string) => string,
): Rows {
  const row = (measure: string, value: number) =>
    [{ metric: titleOf(measure), of, operation: 'all' }, value] as const;
  return [
    row(misses, missProbability(quorum)),
    ...Object.entries(within).map(([k, measure]) => row(measure, kStaleness({ ...quorum, k: Number(k) }))),
  ];
}
