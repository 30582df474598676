/** Small random histories of registers and lists, most of which no real store would produce. */
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import type { Random } from '../atomic.js';

/** Sequential operations of two or three sessions. A read returns any value that was written earlier. */
export function randomHistory(random: Random, isList: boolean): Operation[] {
  const keys = 1 + random(2);
  const sessions = 2 + random(2);
  const written: number[][] = [[], []];
  let writes = 0;
  return Array.from({ length: 4 + random(6) }, (_, id): Operation => {
    const key = random(keys);
    const known = written[key]!;
    const any = (): Json => (random(4) === 0 ? null : (known[random(known.length + 1)] ?? null));
    const wanted =
      random(2) === 0 && writes < 5 ? (isList ? 'append' : random(3) === 0 ? 'cas' : 'write') : 'read';
    const outcome = random(8) === 0 ? 'info' : 'ok';
    let input: Json = null;
    let output: Json = null;
    if (wanted === 'read') output = isList ? randomList(known, random) : any();
    else {
      writes++;
      input = wanted === 'cas' ? [any(), id + 1] : id + 1;
      known.push(id + 1);
    }
    const end = outcome === 'info' ? Infinity : 2 * id + 1;
    const times = { start: 2 * id, end, invokedAt: id, completedAt: undefined };
    return {
      id,
      process: random(sessions),
      f: wanted,
      key,
      input,
      output: outcome === 'ok' ? output : null,
      outcome,
      ...times,
    };
  });
}

/** A random list that contains most of the elements, usually in order. */
function randomList(known: readonly number[], random: Random): Json {
  const some = known.filter(() => random(5) > 0);
  return random(6) === 0 ? some.reverse() : some;
}
