/**
 * Adapts the generation and shrinking of hunts to fast-check's arbitraries.
 *
 * fast-check provides the randomness and searches for the minimal failing value.
 */
import type * as fc from 'fast-check';
import type { Choose } from '../../kernel/choose.js';
import { loadOptional } from '../files/optional-packages.js';

/** A shrinking pass: a sequence of simpler candidates for a value. */
export interface Pass<T> {
  readonly ways: Iterable<T>;
  /** Whether to continue after a successful simplification, instead of starting again. */
  readonly goesOn: boolean;
}

interface ArbitrarySpec<T> {
  readonly draw: (choose: Choose) => T;
  /**
   * Creates fresh passes that yield all one-step simplifications of a value, each pass starting with its largest step.
   * Applying them repeatedly always terminates.
   */
  readonly passes: (value: T) => readonly Pass<T>[];
  /** Whether a value written by hand could have been generated. */
  readonly belongs: (value: unknown) => boolean;
  /** The value as fast-check prints it. */
  readonly text: (value: T) => string;
}

/** The values that shrinking has proposed, and the records of their runs. */
export const shrinkCandidates = new WeakSet<object>();

/** This declaration must be valid with each version of fast-check, so it does not name the type of a stream. */
interface Library extends Pick<typeof fc, 'Arbitrary' | 'Value'> {
  readonly toStringMethod: symbol;
  readonly stream?: <V>(values: IterableIterator<V>) => unknown;
}

export function arbitraryOf<T extends object>(spec: ArbitrarySpec<T>): fc.Arbitrary<T> {
  const library: Library = loadOptional('fast-check');
  // From version 5, fast-check uses the iterators of the language in place of its streams.
  const { Arbitrary, Value, toStringMethod, stream = (values: unknown) => values } = library;

  const wrap = (given: T, place?: Place): fc.Value<T> => {
    const value = described(given, spec.text, toStringMethod);
    if (place !== undefined) shrinkCandidates.add(value);
    return new Value(value, place);
  };

  class Generated extends Arbitrary<T> {
    override generate(random: fc.Random): fc.Value<T> {
      return wrap(spec.draw(chooseFrom(random)));
    }

    override canShrinkWithoutContext(value: unknown): value is T {
      return spec.belongs(value);
    }

    override shrink(value: T, context: unknown): IteratorObject<fc.Value<T>> {
      const from = context as Place | undefined;
      const candidates = stream(smaller(spec, value, from)) as IteratorObject<[T, Place]>;
      return candidates.map(([candidate, place]) => wrap(candidate, place));
    }
  }
  return new Generated();
}

/**
 * Yields shrink candidates, starting at the position where the previous shrink step succeeded. The candidates before
 * that position are yielded last, because they have failed once and will probably fail again.
 */
function* smaller<T>(
  { passes }: ArbitrarySpec<T>,
  value: T,
  from: Place = { pass: 0, at: 0 },
): IterableIterator<[T, Place]> {
  const count = passes(value).length;
  for (let i = 0; i <= count; i++) {
    const pass = (from.pass + i) % count;
    const { ways, goesOn } = passes(value)[pass]!;
    let at = -1;
    for (const candidate of ways) {
      at += 1;
      if (i === count && at >= from.at) break;
      if (i > 0 || at >= from.at) yield [candidate, { pass, at: goesOn ? at : 0 }];
    }
  }
}

/** The pass that led to a value, and the position at which to continue. */
interface Place {
  readonly pass: number;
  readonly at: number;
}

export const hasKeys = (value: unknown, ...keys: readonly string[]): boolean =>
  typeof value === 'object' && value !== null && keys.every((key) => key in value);

/** Returns a copy of the value with non-enumerable methods that print it readably in fast-check and in template strings. */
function described<T extends object>(value: T, text: (value: T) => string, printedBy: symbol): T {
  const print = { value: () => text(value), enumerable: false };
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as T;
  return Object.defineProperties(copy, { toString: print, [printedBy]: print });
}

const HIGH_BITS = 26;
const LOW_BITS = 27;

function chooseFrom(random: fc.Random): Choose {
  return {
    integer: (min, max) => random.nextInt(min, max),
    share() {
      const high = random.nextInt(0, 2 ** HIGH_BITS - 1);
      return (high * 2 ** LOW_BITS + random.nextInt(0, 2 ** LOW_BITS - 1)) / 2 ** (HIGH_BITS + LOW_BITS);
    },
  };
}
