/**
 * Theory of quorums: the WARS model if all replicas are asked, k-staleness if some are chosen at random.
 *
 * Only if nothing but the model's four delays takes time, and all nodes of the group are replicas. Uses Monte Carlo
 * trials with fixed random numbers.
 */

import {
  kStaleness,
  missProbability,
  type Quorum,
  type WarsResult,
  wars,
} from '../../analysis/stats/theory.js';
import type { Distribution } from '../../language/distributions/index.js';
import { mean } from '../../language/distributions/index.js';
import type { Quorums } from '../../model/model.js';
import type { MeasuresSpec } from '../../model/params.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../simulate.js';
import { afterName, rowKey } from './row-key.js';

const TRIALS = 200_000;
const NS_PER_MS = 1e6;

/** Predictions by row key. */
export function quorumRows(
  scenario: Scenario,
  models: Models,
  quantiles: readonly number[],
): ReadonlyMap<string, number> {
  const { latency } = scenario.network;
  if (latency.kind !== 'constant' || latency.value !== 0) return new Map();
  return new Map(
    scenario.nodes.flatMap((group) => {
      const model = models.get(group.model);
      const names = model?.quorums;
      const asked = names?.plain(group.params);
      if (model === undefined || names === undefined || asked === undefined || mean(group.disk.sync) > 0)
        return [];
      const delays = [names.write, names.ack, names.read, names.response].map((name) =>
        delayOf(group.params[name]),
      );
      const quorum = quorumOf(group, names);
      const titleOf = (measure: string): string => (model.measures as MeasuresSpec)[measure]!.doc;
      if (asked === 'random')
        return delays.every((each) => mean(each) === 0)
          ? versionRows(group.name, quorum, names, titleOf)
          : [];
      const [write, ack, read, response] = delays as [Distribution, Distribution, Distribution, Distribution];
      const result = wars({ ...quorum, write, ack, read, response, trials: TRIALS });
      return [
        ...visibleRows(group, names.probes, titleOf(names.sees), result),
        ...latencyRows(scenario, group.name, result, quantiles),
      ];
    }),
  );
}

/** The delay of a parameter; a constant 0 if it takes no time. */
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

type Rows = readonly (readonly [string, number])[];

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
      return [rowKey({ metric, of: name, operation: 'all' }), consistentAt(after).value];
    });
}

/** Latency rows, if all operations are reads and writes and all are answered. */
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
            return [rowKey(row), latency / NS_PER_MS] as const;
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
    [rowKey({ metric: titleOf(measure), of, operation: 'all' }), value] as const;
  return [
    row(misses, missProbability(quorum)),
    ...Object.entries(within).map(([k, measure]) => row(measure, kStaleness({ ...quorum, k: Number(k) }))),
  ];
}
