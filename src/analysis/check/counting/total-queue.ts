/**
 * `total-queue`: every acknowledged `enqueue` must have a `dequeue`, and only enqueued elements may be dequeued. As in
 * Jepsen, the queue must have been emptied at the end, by dequeues or a `drain`.
 */
import { type Json, type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { jsonKey, showJson } from '../objects/value.js';
import { absentFrom, bagOf, entriesOf, intersection, minus, sizeOf, valuesOf } from './bag.js';
import {
  type CountingChecker,
  type CountingResult,
  eventOf,
  explainSome,
  sampleFailures,
} from './checker.js';
import { malformedDrain, takenBy } from './queue.js';
import { explainGroup } from './together.js';

export const totalQueue: CountingChecker = {
  malformed: malformedDrain,
  check(operations, options): CountingResult {
    const checked = operations.filter(({ outcome }) => outcome === 'ok').length;
    // The elements that an incomplete `drain` removed are unknown, so any element could falsely appear lost.
    const crashed = operations.find(({ f, outcome }) => f === 'drain' && outcome === 'info');
    if (crashed !== undefined) {
      const reason = `a drain never completed (event ${crashed.start}), so the values that it removed are unknown`;
      return { verdict: 'inconclusive', reason, checked, map: { error: eventOf(crashed) }, failures: [] };
    }
    const puts = operations.filter(({ f }) => f === 'enqueue');
    const acknowledged = new Map(
      puts.filter(({ outcome }) => outcome === 'ok').map((put) => [jsonKey(put.input), put]),
    );
    const attempts = bagOf(puts.map(({ input }) => input));
    const enqueues = bagOf(puts.filter(({ outcome }) => outcome === 'ok').map(({ input }) => input));
    const dequeues = bagOf(operations.flatMap(takenBy));
    const ok = intersection(dequeues, attempts);
    const unexpected = absentFrom(dequeues, attempts);
    const duplicated = minus(minus(dequeues, attempts), unexpected);
    const lost = minus(enqueues, dequeues);
    const recovered = minus(ok, enqueues);
    return {
      verdict: lost.size === 0 && unexpected.size === 0 ? 'pass' : 'fail',
      checked,
      map: {
        'attempt-count': sizeOf(attempts),
        'acknowledged-count': sizeOf(enqueues),
        'ok-count': sizeOf(ok),
        'unexpected-count': sizeOf(unexpected),
        'duplicated-count': sizeOf(duplicated),
        'lost-count': sizeOf(lost),
        'recovered-count': sizeOf(recovered),
        lost: valuesOf(lost),
        unexpected: valuesOf(unexpected),
        duplicated: valuesOf(duplicated),
        recovered: valuesOf(recovered),
      },
      failures: sampleFailures(
        explainGroup(
          entriesOf(lost),
          {
            fate: 'were confirmed and never seen again',
            promised: ({ value }) => acknowledged.get(jsonKey(value))!,
            explain: ({ value, count }) => explainLost(value, count, operations),
          },
          options,
        ),
        explainSome(entriesOf(unexpected), ({ value }) => explainUnexpected(value, operations)),
      ),
    };
  },
};

function explainLost(value: Json, count: number, operations: readonly Operation[]): Explanation {
  const key = jsonKey(value);
  const window = operations.filter(
    (one) =>
      (one.f === 'enqueue' && one.outcome === 'ok' && jsonKey(one.input) === key) ||
      takenBy(one).some((taken) => jsonKey(taken) === key),
  );
  const put = window.find(({ f }) => f === 'enqueue')!;
  const never =
    count === window.length
      ? 'it was never dequeued'
      : `${count} of its copies ${count === 1 ? 'was' : 'were'} never dequeued`;
  const explanation = `${showJson(value)} was enqueued by ${processName(put)} and acknowledged (event ${put.end}), but ${never}`;
  return { explanation, window };
}

function explainUnexpected(value: Json, operations: readonly Operation[]): Explanation {
  const key = jsonKey(value);
  const by = operations.find((one) => takenBy(one).some((taken) => jsonKey(taken) === key))!;
  const explanation = `${processName(by)} dequeued ${showJson(value)} (event ${by.end}), which no process tried to enqueue`;
  return { explanation, window: [by] };
}
