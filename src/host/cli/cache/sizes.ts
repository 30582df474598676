/** Parses `--sizes`: numbers of entries, bytes, or shares of the working set. */
import { parseQuantity } from '../../../language/quantity.js';
import { parseValues } from '../../../scenario/sweep-values.js';
import { UsageError } from '../exit.js';
import { expandCount } from '../option-values.js';

/** The default sizes, which are those of libCacheSim. */
export const SIZES = '0.1%,0.3%,1%,3%,10%,20%,40%,80%';

export interface Sizes {
  readonly unit: 'entries' | 'bytes' | 'share';
  readonly values: readonly number[];
}

export function readSizes(text: string): Sizes {
  const read = parseValues(text);
  if (!read.ok)
    throw new UsageError(`--sizes: expected ${read.problem.expected}, found ${read.problem.received}`);
  const sizes = read.value.map(readSize);
  const [unit] = sizes[0]!;
  if (sizes.some(([other]) => other !== unit))
    throw new UsageError(`--sizes takes either entries, bytes or shares, but "${text}" mixes them`);
  return { unit, values: sizes.map(([, value]) => value) };
}

function readSize(text: string): readonly [Sizes['unit'], number] {
  const entries = Number(expandCount(text));
  if (Number.isSafeInteger(entries) && entries > 0) return ['entries', entries];
  const isShare = text.endsWith('%');
  const read = parseQuantity(isShare ? 'ratio' : 'size', text);
  if (read.ok && read.value > 0) return [isShare ? 'share' : 'bytes', read.value];
  throw new UsageError(
    `--sizes takes entries (1000), bytes (64MiB) or shares of the working set (10%), above 0, not "${text}"`,
  );
}

/** Converts the sizes to whole capacities, sorted in ascending order and without duplicates. */
export function capacitiesOf({ unit, values }: Sizes, workingSet: number): number[] {
  const whole =
    unit === 'share' ? values.map((share) => Math.max(1, Math.floor(share * workingSet))) : values;
  return [...new Set(whole)].sort((a, b) => a - b);
}
