/**
 * Small networks of stations, written as scenario files, run with several seeds and measured at their resources.
 *
 * This file builds the world and collects the times of customers itself, so that the comparison with theory covers
 * only the models and the simulator. Metrics are checked over independent runs.
 */

import { builtinModels } from '../../../models/index.js';
import { stationsIn } from '../../../src/analysis/metrics/of-record.js';
import type { ResourceSpec } from '../../../src/analysis/record/time-series.js';
import { mean } from '../../../src/analysis/stats/interval.js';
import { studentQuantile } from '../../../src/analysis/stats/student.js';
import { compileParams } from '../../../src/experiment/run/simulate/params.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';
import type { ParamSpec } from '../../../src/model/params.js';
import type { World } from '../../../src/sim/world/world.js';
import { problemsIn, recordOf, stationsOf } from '../../support/record.js';
import { createWorld } from '../../support/world.js';
import { callers } from './callers.js';

/** A correct value falls outside its interval once in a thousand times. */
export const LEVEL = 1e-3;

const S = 1e9;
const models = new Map<string, AnyModel>([...builtinModels, ...callers].map((model) => [model.name, model]));

/** The statistics of one resource of a group after the warm-up. Times are in seconds. */
export interface ResourceStats {
  arrivals: number;
  /** The number of retrials that found no room. */
  queueFull: number;
  /** The arrivals that were not served, by reason. */
  readonly dropped: Map<string, number>;
  /** Times of the completed customers, in departure order. */
  readonly sojourns: number[];
  readonly waits: number[];
  readonly delayed: boolean[];
  readonly classes: (string | undefined)[];
  /** Averages over time. */
  present: number;
  busy: number;
}

export type Outcome = (resource: string) => ResourceStats;

interface Run {
  readonly seed: string;
  /** Seconds. */
  readonly warmUp: number;
  readonly duration: number;
  /** Whether messages are frozen to detect mutation. This is slow, so statistical tests leave it off. */
  readonly freeze?: boolean;
}

/** Runs the `nodes` mapping of a scenario file once. `see` inspects the world after the run. */
export function simulated(nodes: string, run: Run, see: (world: World) => void = () => undefined): Outcome {
  const parsed = parseScenario(`duration: 1h\nnodes:\n${nodes}`, {
    file: 'x',
    models,
  });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems, null, 1));
  const { scenario } = parsed;
  // `world.run` includes the events at its end, so those belong to the warm-up.
  const period = { from: run.warmUp * S + 1, to: (run.warmUp + run.duration) * S + 1 };
  const world = createWorld({
    seed: run.seed,
    freeze: run.freeze ?? false,
    borders: [0, period.from],
    link: { latency: { kind: 'constant', value: 0 } },
  });
  let next = 0;
  const numbers = new Map(
    scenario.nodes.map(({ name, count }) => [name, Array.from({ length: count }, () => next++)]),
  );
  for (const group of scenario.nodes) {
    const model = models.get(group.model)!;
    const params = compileParams(world, group, model.params as Record<string, ParamSpec>, numbers);
    world.addGroup({ ...group, model, params });
  }
  world.run(run.warmUp * S, 1e8);
  const customers = stationsOf(recordOf(world)).map((each) => customersOf(world, each, period.from));
  world.run((run.warmUp + run.duration) * S, 1e8);
  if (world.violations.length > 0 || world.stopped !== undefined)
    throw new Error(world.stopped ?? JSON.stringify(world.violations));
  const record = recordOf(world);
  const problems = problemsIn(record);
  if (problems.length > 0) throw new Error(problems.join('\n'));
  see(world);
  const stations = stationsIn(record, period);
  const names = stations.map(({ group, resource }) => `${group}.${resource}`);
  return (resource) => {
    const i = names.indexOf(resource);
    if (i < 0) throw new Error(`no ${resource} among ${names.join(', ')}`);
    const { arrivals, queueFull, dropped, areas, time } = stations[i]!;
    return {
      ...customers[i]!,
      arrivals,
      queueFull,
      dropped,
      present: areas.present / time,
      busy: areas.busy / time,
    };
  };
}

type Customers = Pick<ResourceStats, 'sojourns' | 'waits' | 'delayed' | 'classes'>;

/** Returns lists that fill with the served customers who arrive from an instant on. */
function customersOf({ recorder, kernel }: World, station: ResourceSpec, from: number): Customers {
  const customers: Customers = { sojourns: [], waits: [], delayed: [], classes: [] };
  recorder.listenersOf(station).visits.push((visit, fate) => {
    if (fate !== 'served' || visit.arrivedAt < from) return;
    const sojourn = kernel.now - visit.arrivedAt;
    customers.sojourns.push(sojourn / S);
    customers.waits.push((sojourn - visit.served) / S);
    customers.delayed.push(visit.delayed);
    customers.classes.push(visit.class);
  });
  return customers;
}

/** Metrics of several runs, by name. Each list is in seed order. */
export type Metrics = Readonly<Record<string, readonly number[]>>;

interface Plan {
  readonly runs?: number;
  readonly warmUp: number;
  readonly duration: number;
}

/** Runs the network with seeds 1, 2, … and collects the same metrics from each run. */
export function metrics(
  nodes: string,
  { runs = 10, ...plan }: Plan,
  take: (outcome: Outcome) => Readonly<Record<string, number>>,
): Metrics {
  const taken = Array.from({ length: runs }, (_, i) =>
    take(simulated(nodes, { seed: String(i + 1), ...plan })),
  );
  return Object.fromEntries(Object.keys(taken[0]!).map((name) => [name, taken.map((run) => run[name]!)]));
}

/** Whether a t-test at {@link LEVEL} accepts `truth` as the mean of the values. */
export function fits(values: readonly number[] | undefined, truth: number): boolean {
  if (values === undefined || values.length < 5) throw new Error('a t-test needs at least 5 runs');
  const centre = mean(values);
  const squares = values.reduce((sum, value) => sum + (value - centre) * (value - centre), 0);
  const spread = Math.sqrt(squares / (values.length - 1) / values.length);
  return Math.abs(centre - truth) <= studentQuantile(1 - LEVEL / 2, values.length - 1) * spread;
}

/** Describes the metrics that do not match their expected values. Empty if all match. */
export function misfits(of: Metrics, truths: Readonly<Record<string, number>>): readonly string[] {
  return Object.entries(truths)
    .filter(([name, truth]) => !fits(of[name], truth))
    .map(([name, truth]) => `${name}: ${mean(of[name]!)} for ${truth}`);
}

export const share = (of: readonly boolean[]): number => of.filter(Boolean).length / of.length;
export const average = (values: readonly number[]): number => mean(values);
export const dropShare = (stats: ResourceStats, why: string): number =>
  (stats.dropped.get(why) ?? 0) / stats.arrivals;
