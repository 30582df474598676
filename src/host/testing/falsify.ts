/**
 * Searches generated values for a failing one, and shrinks it.
 *
 * Seeds and paths mean the same as in fast-check 4. Its runner is not used, because it is asynchronous from version 5.
 */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';
import { UsageError } from '../../kernel/thrown.js';
import { type ArbitrarySpec, chooseFrom, type Place, smaller } from './arbitrary.js';

interface Options {
  readonly seed: number;
  readonly runs: number;
  /** Where to begin: the index of a generated value, and then that of each simplification, as in `6:0:1`. */
  readonly path: string;
  readonly timeLimitMs: number;
}

export interface Falsified<T> {
  /** The number of values that were tested, up to the first failure. */
  readonly runs: number;
  readonly isInterrupted: boolean;
  readonly smallest: Candidate<T> | undefined;
}

interface Candidate<T> {
  readonly value: T;
  readonly place?: Place;
  readonly path: string;
}

export function falsify<T>(
  spec: ArbitrarySpec<T>,
  fails: (value: T) => boolean,
  options: Options,
): Falsified<T> {
  const until = performance.now() + options.timeLimitMs;
  let candidates = firstCandidates(spec, options);
  let smallest: Candidate<T> | undefined;
  let runs = 0;
  for (let next = candidates.next(); !next.done; next = candidates.next()) {
    if (performance.now() >= until) return { runs, smallest, isInterrupted: true };
    if (smallest === undefined) runs += 1;
    if (!fails(next.value.value)) continue;
    smallest = next.value;
    candidates = simplified(spec, smallest, 0);
  }
  return { runs, smallest, isInterrupted: false };
}

function firstCandidates<T>(spec: ArbitrarySpec<T>, options: Options): Iterator<Candidate<T>> {
  const wrongPath = () =>
    new UsageError(`the path "${options.path}" leads to no case; copy it from a failure, or leave it out`);
  if (!/^\d+(:\d+)*$/.test(options.path)) throw wrongPath();
  const [first, ...steps] = options.path.split(':').map(Number);
  let candidates = generated(spec, options, first!);
  for (const step of steps) {
    const { done, value } = candidates.next();
    if (done) throw wrongPath();
    candidates = simplified(spec, value, step);
  }
  return candidates;
}

function* generated<T>(
  spec: ArbitrarySpec<T>,
  { seed, runs }: Options,
  from: number,
): Generator<Candidate<T>> {
  // The second term keeps fractional seeds apart.
  const generator = xorshift128plus(seed ^ ((seed % 1) * 2 ** 32));
  for (let index = 0; index < from + runs; index++) {
    generator.jump();
    if (index < from) continue;
    const own = generator.clone();
    const choose = chooseFrom({ nextInt: (min, max) => uniformInt(own, min, max) });
    yield { value: spec.draw(choose), path: String(index) };
  }
}

function* simplified<T>(spec: ArbitrarySpec<T>, parent: Candidate<T>, from: number): Generator<Candidate<T>> {
  let index = 0;
  for (const [value, place] of smaller(spec, parent.value, parent.place)) {
    if (index >= from) yield { value, place, path: `${parent.path}:${index}` };
    index += 1;
  }
}
