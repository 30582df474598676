/** `unique-ids`: no id is returned twice. As in Jepsen. Linear time. */
import { type Json, type Operation, processName } from '../../history/history.js';
import { compareJson, jsonKey, nameOfJson, showJson } from '../objects/value.js';
import { bagOf, entriesOf } from './bag.js';
import { type CountingChecker, type CountingResult, explainSome, sampleFailures } from './checker.js';

/** Maximum number of duplicate ids shown. Jepsen uses the same limit. */
const SHOWN_MAX = 48;

export const uniqueIds: CountingChecker = {
  check(operations): CountingResult {
    const succeeded = operations.filter(({ outcome }) => outcome === 'ok');
    const ids = succeeded.map(({ output }) => output);
    const twice = entriesOf(bagOf(ids)).filter(({ count }) => count > 1);
    const worst = [...twice].sort((a, b) => b.count - a.count).slice(0, SHOWN_MAX);
    worst.sort((a, b) => compareJson(a.value, b.value));
    return {
      verdict: twice.length === 0 ? 'pass' : 'fail',
      checked: ids.length,
      map: {
        'attempted-count': operations.length,
        'acknowledged-count': ids.length,
        'duplicated-count': twice.length,
        duplicated: Object.fromEntries(worst.map(({ value, count }) => [nameOfJson(value), count])),
        range: rangeOf(ids),
      },
      failures: sampleFailures(
        explainSome(worst, ({ value, count }) => explainTwice(value, count, succeeded)),
      ),
    };
  },
};

function rangeOf(ids: readonly Json[]): readonly Json[] {
  let least = ids[0] ?? null;
  let greatest = ids[0] ?? null;
  for (const id of ids) {
    if (compareJson(id, least) < 0) least = id;
    if (compareJson(id, greatest) > 0) greatest = id;
  }
  return [least, greatest];
}

function explainTwice(value: Json, count: number, succeeded: readonly Operation[]) {
  const key = jsonKey(value);
  const window = succeeded.filter(({ output }) => jsonKey(output) === key);
  const [first, second] = window as [Operation, Operation];
  const who =
    first.process === second.process
      ? `twice to ${processName(first)} (events ${first.end} and ${second.end})`
      : `to both ${processName(first)} (event ${first.end}) and ${processName(second)} (event ${second.end})`;
  const more = count > 2 ? `, ${count} times in all` : '';
  return { explanation: `${showJson(value)} was issued ${who}${more}`, window };
}
