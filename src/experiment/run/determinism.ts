/**
 * Checks determinism: the same scenario and seed must give the same run.
 *
 * Records the first run, and compares each later one with it event by event until the first difference.
 */
import type {
  ComparedVariation,
  Comparison,
  Determinism,
  Difference,
} from '../../analysis/results/determinism.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Scenario } from '../../scenario/scenario.js';
import { Comparing } from './determinism/compare.js';
import { Recording } from './determinism/recording.js';
import { recordDifference } from './determinism/records.js';
import { type Models, type SimulateOptions, simulate } from './simulate.js';

export interface CompareOptions {
  /** The ways to repeat the run. Each one takes a separate run, which is compared with the first run. */
  readonly against?: readonly ComparedVariation[];
  /** The number of events to record in full. Later events are recorded as one digest per thousand events. */
  readonly eventsKeptMax?: number;
}

const OPTIONS: Readonly<Record<ComparedVariation, Partial<SimulateOptions>>> = {
  again: {},
  heap: { queue: 'heap' },
  freeze: { freeze: true },
};

/** Runs the scenario once to record it, and once more for each comparison. */
export function compareRuns(
  scenario: Scenario,
  models: Models,
  seed: string,
  { against = ['again', 'heap'], eventsKeptMax }: CompareOptions = {},
): Determinism {
  const recording = new Recording(eventsKeptMax);
  const { record } = simulate(scenario, models, {
    seed,
    engine: 'general',
    onEvent: (event, kernel) => recording.note(event, kernel),
  });
  const comparisons = against.map((each): Comparison => {
    const difference = compared(scenario, models, { seed, ...OPTIONS[each] }, recording, record);
    return { against: each, difference };
  });
  return {
    kind: 'determinism',
    scenario: scenario.name,
    seed,
    same: comparisons.every(({ difference }) => difference === null),
    digest: record.digest,
    events: record.events,
    eventsKept: recording.kept,
    ...(record.uncontrolled && { uncontrolled: record.uncontrolled }),
    comparisons,
  };
}

/** Compares one more run with the recording. */
function compared(
  scenario: Scenario,
  models: Models,
  options: SimulateOptions,
  recording: Recording,
  first: RunRecord,
): Difference | null {
  const comparing = new Comparing(recording);
  const { record: second } = simulate(scenario, models, {
    ...options,
    engine: 'general',
    onEvent(event, kernel) {
      if (comparing.note(event, kernel)) kernel.stop();
    },
  });
  comparing.end();
  const { difference } = comparing;
  if (difference === undefined) return recordDifference(first, second);
  if (difference.kind !== 'event' || !difference.differs.includes('end')) return difference;
  return { ...difference, ended: endOf(difference.first === null ? first : second) };
}

/** Why a run ended early. */
function endOf({ stopped, violations }: RunRecord): string | null {
  const thrown = violations.find(({ rule }) => rule === 'no-exception');
  return thrown?.explanation ?? stopped ?? null;
}
