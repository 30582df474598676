/**
 * `set`: the last read must contain every acknowledged element, and nothing that was never added. Only the last read
 * counts. As in Jepsen.
 */
import { greatest } from '../../../kernel/collect.js';
import { type Json, type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { isMalformedRead } from '../objects/list-append.js';
import { jsonKey, listOf, showJson } from '../objects/value.js';
import { type CountingChecker, type CountingResult, explainSome, sampleFailures, sorted } from './checker.js';
import { explainGroup } from './together.js';

export const REMOVED = 'the checker cannot distinguish a removed element from a lost one';

export const set: CountingChecker = {
  malformed: malformedRead,
  refuses: { remove: REMOVED },
  check(operations, options): CountingResult {
    const adds = operations.filter(({ f }) => f === 'add');
    const acknowledged = adds.filter(({ outcome }) => outcome === 'ok');
    const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
    const last = greatest(reads, ({ end }) => end);
    if (last === undefined || last.output === null) {
      const error = 'Set was never read';
      return {
        verdict: 'inconclusive',
        reason: 'the set was never read',
        checked: 0,
        map: { error },
        failures: [],
      };
    }
    const addOf = new Map(acknowledged.map((add) => [jsonKey(add.input), add]));
    const tried = byKey(adds.map(({ input }) => input));
    const added = byKey(acknowledged.map(({ input }) => input));
    const read = byKey(listOf(last.output));
    const where = (values: ReadonlyMap<string | number, Json>, holds: (key: string | number) => boolean) =>
      sorted([...values].flatMap(([key, value]) => (holds(key) ? [value] : [])));
    const ok = where(read, (key) => tried.has(key));
    const unexpected = where(read, (key) => !tried.has(key));
    const lost = where(added, (key) => !read.has(key));
    const recovered = where(read, (key) => tried.has(key) && !added.has(key));
    return {
      verdict: lost.length === 0 && unexpected.length === 0 ? 'pass' : 'fail',
      checked: acknowledged.length + 1,
      map: {
        'attempt-count': tried.size,
        'acknowledged-count': added.size,
        'ok-count': ok.length,
        'lost-count': lost.length,
        'recovered-count': recovered.length,
        'unexpected-count': unexpected.length,
        ok,
        lost,
        unexpected,
        recovered,
      },
      failures: sampleFailures(
        explainGroup(
          lost,
          {
            fate: `are not in the last read`,
            promised: (element) => addOf.get(jsonKey(element))!,
            explain: (element) => explainLost(element, acknowledged, last),
          },
          options,
        ),
        explainSome(unexpected, (element) => ({
          explanation: `the last read (${processName(last)}, event ${last.end}) contains ${showJson(element)}, which no process tried to add`,
          window: [last],
        })),
      ),
    };
  },
};

const byKey = (values: readonly Json[]): ReadonlyMap<string | number, Json> =>
  new Map(values.map((value) => [jsonKey(value), value]));

export function malformedRead(operation: Operation): string | undefined {
  return isMalformedRead(operation) ? 'a list of all elements as its result' : undefined;
}

function explainLost(element: Json, acknowledged: readonly Operation[], last: Operation): Explanation {
  const key = jsonKey(element);
  const add = acknowledged.find(({ input }) => jsonKey(input) === key)!;
  const explanation = `the add of ${showJson(element)} by ${processName(add)} was acknowledged (event ${add.end}), but the last read (${processName(last)}, event ${last.end}) lacks it`;
  return { explanation, window: [add, last] };
}
