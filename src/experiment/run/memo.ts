/**
 * Remembers the outcomes of a runner, so that the same variant and seed are simulated only once.
 *
 * Outcomes are shared, so no reader may change them. When a limit is reached, the variants that were used least recently
 * are forgotten. A variant that fills the memo by itself keeps its first runs.
 */
import { cached } from '../../kernel/cached.js';
import { sumOf } from '../../kernel/collect.js';
import { isOwnKeyword } from '../../language/outside.js';
import { recordedBy } from './grid.js';
import type { Point } from './job.js';
import { notContinued } from './other-times.js';
import { withPlan } from './run-plan.js';
import type { Job, Outcome, Runner, Work } from './runs.js';
import { isSameData } from './same-data.js';

export const MEMO_BYTES_MAX = 64 * 2 ** 20;
const MEMO_VARIANTS_MAX = 64;
/** Work with more runs than this bypasses the memo, because it would displace its own outcomes before any reuse. */
export const MEMO_RUNS_MAX = 200;

interface Entry {
  readonly content: unknown;
  /** Includes the runs in progress. */
  readonly outcomes: Map<string, Promise<Outcome>>;
  bytes: number;
  isFull: boolean;
}

/** The variants of a runner, with the most recently used one last. */
const entriesOf = cached((_: Runner): Entry[] => []);

/** Returns the runner's memo, for work that has the given number of runs. */
export function memoFor(runs: number, runner: Runner): Work['memo'] {
  if (runs > MEMO_RUNS_MAX) return undefined;
  const entries = entriesOf(runner.host ?? runner);
  return (job, run) => recall(entries, job, run);
}

async function recall(entries: Entry[], { point, seed }: Job, run: () => Promise<Outcome>): Promise<Outcome> {
  const entry = entryFor(entries, point);
  const key = JSON.stringify([seed, seed === point.followed, recordedBy(point.scenario, seed)]);
  const known = entry.outcomes.get(key);
  // A run in progress may stop at a limit of the variant that started it. Such an outcome is not kept.
  const isCutShort = (each: Outcome) =>
    each.kind === 'finished' && each.summary.stopped !== undefined && entry.outcomes.get(key) !== known;
  // A run that was started ahead may have been dropped just before it became necessary.
  if (known !== undefined)
    return known.then((each) =>
      (each.kind === 'lost' && each.isDropped) || isCutShort(each) || reachesLimit(each, point)
        ? run()
        : each,
    );
  const promised = run();
  entry.outcomes.set(key, promised);
  let isKept = false;
  try {
    const outcome = await promised;
    const isPartial =
      outcome.kind === 'finished' &&
      ((point.scenario.plan?.stopsIfHopeless && outcome.summary.stopped) || reachesLimit(outcome, point));
    isKept = outcome.kind !== 'lost' && !isPartial && reserve(entry, outcome);
    return outcome;
  } finally {
    if (!isKept) entry.outcomes.delete(key);
    while (entries.length > MEMO_VARIANTS_MAX || sumOf(entries, ({ bytes }) => bytes) > MEMO_BYTES_MAX)
      entries.shift();
  }
}

/** The limit on events affects only the runs that reach it, so variants that differ in it share all other runs. */
const reachesLimit = (outcome: Outcome, { scenario }: Point): boolean =>
  outcome.kind === 'finished' && outcome.summary.events >= scenario.maxEvents;

function entryFor(entries: Entry[], { scenario, models }: Point): Entry {
  // An earlier run changes only the runs that keep its cells, and `continue` changes none.
  const shared = notContinued(withPlan(scenario, { earlier: undefined, stopsIfHopeless: undefined }));
  // Keep a copy, because the original scenario keeps its preparation alive, which may be large.
  const content = [{ ...shared, seed: '', maxEvents: 0 }, models];
  const index = entries.findLastIndex((each) => isSameData(each.content, content));
  const entry =
    index < 0
      ? { content, outcomes: new Map(), bytes: bytesOf(scenario), isFull: false }
      : entries.splice(index, 1)[0]!;
  entries.push(entry);
  return entry;
}

/** Adds the size of the outcome to the entry. Returns false if it does not fit. */
function reserve(entry: Entry, outcome: Outcome): boolean {
  if (entry.isFull) return false;
  const bytes = entry.bytes + bytesOf(outcome);
  entry.isFull = bytes > MEMO_BYTES_MAX;
  if (!entry.isFull) entry.bytes = bytes;
  return !entry.isFull;
}

/** Approximate overheads in V8. */
const BYTES = { value: 12, object: 48, typedArray: 200 };

/** Estimates the memory that the data occupies. Keywords and families stay loaded in any case. */
function bytesOf(data: unknown, seen = new Set<object>()): number {
  if (typeof data === 'string') return BYTES.value + data.length;
  if (typeof data !== 'object' || data === null || seen.has(data) || isOwnKeyword(data)) return BYTES.value;
  if (ArrayBuffer.isView(data)) return BYTES.typedArray + data.byteLength;
  seen.add(data);
  if (Array.isArray(data) && typeof data[0] === 'number' && typeof data.at(-1) === 'number')
    return BYTES.object + BYTES.value * data.length;
  const parts: unknown[] = data instanceof Map || data instanceof Set ? [...data] : Object.values(data);
  return BYTES.object + sumOf(parts, (part) => bytesOf(part, seen));
}
