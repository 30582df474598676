/**
 * `set-full`: uses the reads to classify the outcome of every attempted addition, as Jepsen does.
 *
 * An element is *known* when its `add` was acknowledged or a read first contained it, whichever is earlier. It is
 * - *stable* if the last read that contains it began after the last read that lacks it;
 * - *lost* if the last read that lacks it began after it was known, and after the last read that contains it;
 * - *never read* otherwise. A read that overlaps the `add` proves nothing, because it may have taken effect first.
 *
 * A stable element is *stale* if it is missing from a read that began after it was known; `linearizable` forbids that.
 * Latencies are whole milliseconds, as in Jepsen. Sets with removals cannot be checked. A read with a duplicate element
 * is a violation.
 *
 * Unlike in Jepsen, a known element is also lost if any final read lacks it. Otherwise the verdict would depend on the
 * order in which the nodes were read. Maelstrom's `broadcast` is an `add`.
 */

import { byStart } from '../../../kernel/collect.js';
import { type Json, type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { compareJson, jsonKey, listOf, nameOfJson, showJson } from '../objects/value.js';
import {
  type CountingChecker,
  type CountingMap,
  type CountingResult,
  eventOf,
  explainSome,
  sampleFailures,
} from './checker.js';
import { malformedRead, REMOVED } from './set.js';
import { type Duplicate, type Element, lookUp } from './set-full/elements.js';
import { explainGroup } from './together.js';

interface Outcome {
  readonly element: Element;
  readonly outcome: 'stable' | 'lost' | 'never-read';
  readonly isStale: boolean;
  /** Milliseconds from when the element was known until it became stable or was lost. */
  readonly latencyMs: number;
}

const QUANTILES = [0, 0.5, 0.95, 0.99, 1];
const WORST_SHOWN = 8;

export const setFull: CountingChecker = {
  malformed: malformedRead,
  refuses: { remove: REMOVED },
  check(operations, options): CountingResult {
    const { linearizable = false } = options;
    const { elements, duplicated, unexpected } = lookUp(operations);
    const invented = options.isComplete && unexpected ? [unexpected] : [];
    const outcomes = elements
      .map(withFinalReads(operations))
      .sort((a, b) => compareJson(a.element.value, b.element.value));
    const stable = outcomes.filter(({ outcome }) => outcome === 'stable');
    const lost = outcomes.filter(({ outcome }) => outcome === 'lost');
    const neverRead = outcomes.filter(({ outcome }) => outcome === 'never-read');
    const stale = stable.filter(({ isStale }) => isStale);
    const isWrong =
      lost.length + duplicated.length + invented.length > 0 || (linearizable && stale.length > 0);
    const byLatency = [...stale].sort((a, b) => b.latencyMs - a.latencyMs);
    return {
      verdict: isWrong ? 'fail' : stable.length === 0 ? 'inconclusive' : 'pass',
      ...(stable.length === 0 && {
        reason: 'no added element appeared in the final reads',
        isIdle: true,
      }),
      checked: stable.length + lost.length + invented.length,
      map: {
        'attempt-count': elements.length,
        'stable-count': stable.length,
        'lost-count': lost.length,
        lost: valuesOf(lost),
        'never-read-count': neverRead.length,
        'never-read': valuesOf(neverRead),
        'stale-count': stale.length,
        stale: valuesOf(stale),
        'worst-stale': byLatency.slice(0, WORST_SHOWN).map(worstOf),
        ...latencies('stable-latencies', stable),
        ...latencies('lost-latencies', lost),
        'duplicated-count': duplicated.length,
        duplicated: Object.fromEntries(duplicated.map(({ value, count }) => [nameOfJson(value), count])),
      },
      failures: sampleFailures(
        explainGroup(
          lost.map(({ element }) => element),
          { fate: 'were lost', promised: ({ known }) => known!, explain: explainLost },
          options,
        ),
        explainSome(duplicated, explainDuplicate),
        explainSome(invented, ({ value, read }) => ({
          explanation: `${named(read)} contains ${showJson(value)}, which no client had sent`,
          window: [read],
        })),
        linearizable ? explainSome(byLatency, ({ element }) => explainStale(element)) : [],
      ),
    };
  },
};

/** Returns a function that classifies an element, as lost if a final read lacks it. */
function withFinalReads(operations: readonly Operation[]): (element: Element) => Outcome {
  const finals = operations
    .filter(({ f, outcome, final }) => final && f === 'read' && outcome === 'ok')
    .map((read) => ({ read, has: new Set(listOf(read.output).map(jsonKey)) }));
  return (element) => {
    const own = outcomeOf(element);
    if (own.outcome !== 'stable' || element.known === undefined) return own;
    const { known, value } = element;
    const lacking = finals.find(({ read, has }) => read.start > known.end && !has.has(jsonKey(value)));
    if (lacking === undefined) return own;
    return { ...own, element: { ...element, lastWithout: lacking.read }, outcome: 'lost', isStale: false };
  };
}

function outcomeOf(element: Element): Outcome {
  const { known, lastWith, lastWithout } = element;
  const has = lastWith?.start ?? -1;
  const lacks = lastWithout?.start ?? -1;
  const isLate = known !== undefined && lacks > known.end;
  const outcome = has > lacks ? 'stable' : isLate && lacks > has ? 'lost' : 'never-read';
  // The element became stable just after the start of the last read without it, or was lost just after the start of the
  // last read with it.
  const since = outcome === 'stable' ? lastWithout : outcome === 'lost' ? lastWith : undefined;
  const at = since === undefined ? 0 : since.invokedAt + 1;
  const latencyMs = Math.floor(Math.max(0, at - (known?.completedAt ?? 0)) / 1e6);
  return { element, outcome, isStale: outcome === 'stable' && isLate, latencyMs };
}

const valuesOf = (outcomes: readonly Outcome[]): Json[] => outcomes.map(({ element }) => element.value);

function latencies(name: string, outcomes: readonly Outcome[]): CountingMap {
  if (outcomes.length === 0) return {};
  const inOrder = outcomes.map(({ latencyMs }) => latencyMs).sort((a, b) => a - b);
  const at = (q: number) => inOrder[Math.min(inOrder.length - 1, Math.floor(inOrder.length * q))]!;
  return { [name]: Object.fromEntries(QUANTILES.map((q) => [`${q}`, at(q)])) };
}

function worstOf({ element: { value, known, lastWithout }, outcome, latencyMs }: Outcome): CountingMap {
  const shown = (operation: Operation | undefined) => {
    if (operation === undefined) return null;
    const { value: read, ...event } = eventOf(operation);
    // Omit the value of a read, because it may be as large as the whole set.
    return operation.f === 'read' ? event : { ...event, value: read as Json };
  };
  return {
    element: value,
    outcome,
    'stable-latency': latencyMs,
    known: shown(known),
    'last-absent': shown(lastWithout),
  };
}

function explainLost(element: Element): Explanation {
  const { value, lastWith, lastWithout } = element;
  if (lastWith !== undefined && lastWithout!.final && (lastWith.final || lastWith.start > lastWithout!.start))
    return {
      explanation: `${showJson(value)} did not reach every node: ${knownBy(element)}, but the final read of ${lastWithout!.node ?? processName(lastWithout!)} lacks it (event ${lastWithout!.end})`,
      window: windowOf({ ...element, lastWith: undefined }),
    };
  const seen = lastWith === undefined ? 'no read contains it' : `it was last seen by ${named(lastWith)}`;
  const gone = `${named(lastWithout!)} began later and lacks it, as do all later reads`;
  return {
    explanation: `${showJson(value)} is lost: ${knownBy(element)}, ${seen}, and ${gone}`,
    window: windowOf(element),
  };
}

function explainStale(element: Element): Explanation {
  const { value, lastWithout } = element;
  const explanation = `${showJson(value)} was missing for a while: ${knownBy(element)}, but ${named(lastWithout!)} began later and lacks it`;
  return { explanation, window: windowOf(element) };
}

const explainDuplicate = ({ value, count, read }: Duplicate): Explanation => ({
  explanation: `${named(read)} contains ${showJson(value)} ${count} times, but a set cannot contain duplicates`,
  window: [read],
});

function knownBy({ known, add }: Element): string {
  return known === add
    ? `its ${add.f} was acknowledged (${processName(add)}, event ${add.end})`
    : `it was seen by ${named(known!)}`;
}

const named = (read: Operation): string => `the read of ${processName(read)} (event ${read.end})`;

function windowOf({ add, known, lastWith, lastWithout }: Element): readonly Operation[] {
  const all = [add, known, lastWith, lastWithout].filter((one) => one !== undefined);
  return [...new Set(all)].sort(byStart);
}
