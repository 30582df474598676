/**
 * Small networks of stations, written as scenario files, run with several seeds and measured at their resources.
 *
 * This file builds the world and counts events itself, so that the comparison with theory covers
 * only the models and the simulator. Metrics are checked over independent runs.
 */

import { builtinModels } from '../../../models/index.js';
import type { Visit } from '../../../src/analysis/record/visits.js';
import { mean } from '../../../src/analysis/stats/interval.js';
import { studentQuantile } from '../../../src/analysis/stats/student.js';
import { compileParams } from '../../../src/experiment/run/simulate/params.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';
import type { ParamSpec } from '../../../src/model/params.js';
import type { World } from '../../../src/sim/world/world.js';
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
  const recorders = new Map<string, Recorder>();
  const world = createWorld({
    seed: run.seed,
    freeze: run.freeze ?? false,
    watch: (clock, group, _members, resource) => {
      const watch = new Recorder(clock);
      recorders.set(`${group}.${resource}`, watch);
      return watch;
    },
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
  world.stations.beginMeasuring();
  world.run((run.warmUp + run.duration) * S, 1e8);
  for (const watch of recorders.values()) watch.end();
  if (world.violations.length > 0 || world.stopped !== undefined)
    throw new Error(world.stopped ?? JSON.stringify(world.violations));
  for (const audit of world.stations.audits()) balance(audit);
  see(world);
  return (resource) => {
    const watch = recorders.get(resource);
    if (watch === undefined) throw new Error(`no ${resource} among ${[...recorders.keys()].join(', ')}`);
    return watch.stats;
  };
}

/** Checks that every arrival is accounted for, and that L = lambda W. */
function balance(audit: ReturnType<World['stations']['audits']>[number]): void {
  const { arrivals, completed, dropped, inSystem, numberInSystem, lambdaTimesW } = audit;
  const flow = arrivals === completed + dropped + inSystem;
  if (!flow || Math.abs(numberInSystem - lambdaTimesW) > 1e-9 * Math.max(1, lambdaTimesW))
    throw new Error(`the counters do not balance: ${JSON.stringify(audit)}`);
}

class Recorder implements StationWatch {
  readonly window = 0;
  readonly stats: ResourceStats = {
    arrivals: 0,
    queueFull: 0,
    dropped: new Map(),
    sojourns: [],
    waits: [],
    delayed: [],
    classes: [],
    present: 0,
    busy: 0,
  };
  private began = 0;
  private at = 0;
  private present = 0;
  private busy = 0;

  constructor(private readonly clock: TimeSource) {}

  join(): void {}

  begin(): void {
    this.began = this.clock.now;
    this.shift(0, 0, 0);
    this.stats.present = 0;
    this.stats.busy = 0;
    this.stats.queueFull = 0;
  }

  shift(_waiting: number, busy: number, present: number): void {
    const { now } = this.clock;
    this.stats.present += this.present * (now - this.at);
    this.stats.busy += this.busy * (now - this.at);
    this.at = now;
    this.present += present;
    this.busy += busy;
  }

  arrived(): void {
    this.stats.arrivals++;
  }

  foundFull(): void {
    this.stats.queueFull++;
  }

  refused(why: string): void {
    const { dropped } = this.stats;
    dropped.set(why, (dropped.get(why) ?? 0) + 1);
  }

  left(visit: Visit, why: string | undefined): void {
    if (!visit.counted) return;
    if (why !== undefined) {
      this.refused(why);
      return;
    }
    const { stats, clock } = this;
    const sojourn = clock.now - visit.arrivedAt;
    stats.sojourns.push(sojourn / S);
    stats.waits.push((sojourn - visit.served) / S);
    stats.delayed.push(visit.delayed);
    stats.classes.push(visit.class);
  }

  end(): void {
    this.shift(0, 0, 0);
    this.stats.present /= this.clock.now - this.began;
    this.stats.busy /= this.clock.now - this.began;
  }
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
