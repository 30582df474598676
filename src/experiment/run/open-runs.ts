/**
 * Keeps a few runs of this thread open, so that a longer run or another period of the same seed need not begin at zero.
 *
 * No result depends on this: a run that is not open is replayed, and gives the same record.
 */

import type { Models } from '../../scenario/source.js';
import { entriesOf } from '../../scenario/timing.js';
import { hasRealServer } from './determinism/unrepeatable-runs.js';
import type { Nodes } from './node-names.js';
import { asSimulated } from './other-times.js';
import type { PlannedScenario } from './run-plan.js';
import { isSameData } from './same-data.js';
import { preparedAt } from './simulate/preparation.js';
import { preparationFor, Run, type SimulateOptions, type simulate, withFallback } from './simulate.js';

/** The number of open runs, and of those of one scenario. Its first seeds stay, because they are the ones that go on. */
const RUNS_MAX = 8;
export const OPEN_SEEDS_MAX = 5;
/** Above this size of the heap, a run closes all others. The largest runs cost the most to replay, so the last one stays. */
const HEAP_BYTES_MAX = 512 * 2 ** 20;

interface Entry {
  readonly system: unknown;
  readonly options: SimulateOptions;
  readonly run: Run;
  readonly isFirst: boolean;
}

/** The most recently used run is last. */
let entries: Entry[] = [];

/** Calls `use` with a run that can give the record of the scenario: an open one if possible, or else a new one. */
export const withRun: typeof withOpenRun = (scenario, models, options, use) =>
  withFallback(options, (own) => withOpenRun(scenario, models, own, use));

function withOpenRun<T>(
  scenario: PlannedScenario,
  models: Models,
  options: SimulateOptions & { readonly mayGoOn?: (nodes: Nodes) => boolean },
  use: (run: Run) => T,
): T {
  const { seed, queue = 'fast', shuffleTies = false, histories = 'all', isShown = true, trace } = options;
  const system = [
    identityOf(scenario, models, options),
    models,
    queue,
    shuffleTies,
    histories,
    options.engine === 'general',
  ];
  // No variable holds the other entries, because the runs that are closed below must be freed while this one goes on.
  const alike = new Set(entries.map((each) => each.system).filter((each) => isSameData(each, system)));
  const isAlike = (each: Entry) => each.system === system || alike.has(each.system);
  const count = entries.filter(isAlike).length;
  const isFirst = entries.every((each) => !each.isFirst || each.options.seed === seed || !isAlike(each));
  const known = entries
    .filter(isAlike)
    .findLast(
      ({ options: own, run }) =>
        own.seed === seed &&
        options.mayGoOn?.(run.world.nodes) !== false &&
        !options.unsupported &&
        (!isShown || (own.isShown !== false && isSameData(own.trace, trace))) &&
        run.canReach(scenario, options),
    );
  // A run that throws is in an unknown state, so it is not open while it is in use.
  entries = heapBytes() > HEAP_BYTES_MAX ? [] : entries.filter((each) => each !== known);
  const entry = known ?? { system, options, isFirst, run: new Run(scenario, models, options) };
  const result = use(entry.run);
  // The next run resets a real server, and stops the programs on standard streams.
  const isReplaced = hasRealServer(scenario, models) || scenario.nodes.some(({ protocol }) => protocol);
  const canGoOn = scenario.timing && entry.run.canGoOn && !isReplaced;
  if (canGoOn && (known || isFirst || count < OPEN_SEEDS_MAX)) entries.push(entry);
  if (entries.length > RUNS_MAX) {
    // The first seed of a thread may be a later one of its experiment. The file's own seed is the most likely to go on.
    const others = entries.filter((each) => each !== entry && !isAlike(each));
    const spare =
      others.find((each) => !each.isFirst) ?? others.find((each) => each.options.seed !== scenario.seed);
    entries.splice(spare ? entries.indexOf(spare) : 0, 1);
  }
  return result;
}

/** Like `simulate`, and with the same result. */
export const simulateOrContinue: typeof simulate = (scenario, models, options) =>
  withRun(scenario, models, options, (run) => run.conclude(scenario, options));

/** All that decides the course of a run and what it records, which does not include its times. */
function identityOf(stated: PlannedScenario, models: Models, options: SimulateOptions): unknown {
  const scenario = asSimulated(stated, options.seed);
  const { warmUp, warmUpBy, duration, timing, maxEvents, faults, ...rest } = scenario;
  return [
    entriesOf(faults),
    rest,
    preparationFor(scenario, models, options)?.initial && preparedAt(scenario),
  ];
}

/** Node and Chromium tell the size of the heap. Elsewhere only the last run stays open. */
function heapBytes(): number {
  const { process, performance } = globalThis as {
    process?: { memoryUsage?: () => { heapUsed: number; arrayBuffers: number } };
    performance?: { memory?: { usedJSHeapSize: number } };
  };
  const usage = process?.memoryUsage?.();
  return usage ? usage.heapUsed + usage.arrayBuffers : (performance?.memory?.usedJSHeapSize ?? Infinity);
}
