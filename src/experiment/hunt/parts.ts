/** Checks that results are the complete set of shards of one hunt, with the same scenario and seeds. */
import type { HuntResult } from '../../analysis/results/hunt.js';
import { seedIndex } from '../run/seeds.js';

/** A problem with one result. */
export interface MergeProblem {
  /** The index of the result, or `undefined` if the problem concerns the set of results as a whole. */
  readonly at: number | undefined;
  readonly expected: string;
  readonly received: string;
  readonly hint: string;
}

export type Part = HuntResult & { readonly shard: NonNullable<HuntResult['shard']> };

/** Lists every reason why the shards cannot be merged. The list is empty if they belong together. */
export function mergeProblems(results: readonly HuntResult[]): readonly MergeProblem[] {
  const none = {
    expected: 'shards of a hunt',
    received: 'none',
    hint: 'pass the result.json of every shard',
  };
  if (results.length === 0) return [{ at: undefined, ...none }];
  const wholes = results.flatMap((result, at) =>
    result.shard === null
      ? [{ at, expected: 'a shard of a hunt', received: 'a whole hunt', hint: 'create shards with --shard' }]
      : [],
  );
  if (wholes.length > 0) return wholes;
  const parts = results as readonly Part[];
  const foreign = parts.flatMap((part, at) => mismatches(part, parts[0]!, at));
  return foreign.length > 0 ? foreign : [...count(parts), ...strays(parts), ...disagreements(parts)];
}

/** Properties that all parts of a hunt must share, with hints. */
const COMMON: readonly (readonly [what: string, of: (part: Part) => string, hint: string])[] = [
  ['foretell', ({ version }) => version, 'different versions may produce different runs from the same seed'],
  [
    'scenario',
    ({ scenario, source }) => `${scenario} (${source})`,
    'the file, its models and all options must be the same for all shards',
  ],
  ['shard count', ({ shard }) => `${shard.of}`, 'all shards must use the same n in --shard i/n'],
  ['first seed', ({ seeds }) => seeds.first, 'all shards must use the same --seed'],
  [
    'number of seeds',
    ({ seeds }) => (seeds.requested === null ? 'limited by time' : String(seeds.requested)),
    'all shards must use the same --runs',
  ],
];

const mismatches = (part: Part, first: Part, at: number): readonly MergeProblem[] =>
  COMMON.filter(([, of]) => of(part) !== of(first)).map(([what, of, hint]) => ({
    at,
    expected: `${what} ${of(first)}`,
    received: `${what} ${of(part)}`,
    hint,
  }));

function count(parts: readonly Part[]): readonly MergeProblem[] {
  const { of } = parts[0]!.shard;
  const indices = parts.map(({ shard }) => shard.index);
  const double = [...parts.entries()]
    .filter(([at, { shard }]) => indices.indexOf(shard.index) < at)
    .map(([at, part]) => {
      const received = `shard ${nth(part)} twice`;
      return { at, expected: 'each shard once', received, hint: 'remove the duplicate' };
    });
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter((index) => !indices.includes(index));
  const gap = {
    at: undefined,
    expected: `all ${of} shards`,
    received: `no shard ${missing.join(', ')}`,
    hint: 'rerun the missing shard; it gives the same result every time',
  };
  return [...double, ...(missing.length > 0 ? [gap] : [])];
}

const nth = ({ shard }: Part): string => `${shard.index}/${shard.of}`;

/** Reports seeds that appear in a shard to which they do not belong. */
function strays(parts: readonly Part[]): readonly MergeProblem[] {
  return parts.flatMap((part, at) => {
    const { shard, seeds, failures, inconclusive } = part;
    const named = [...failures.flatMap((group) => group.seeds), ...inconclusive.map(({ seed }) => seed)];
    const stray = named.find((seed) => seedIndex(seeds.first, seed) % shard.of !== shard.index - 1);
    return stray === undefined
      ? []
      : [
          {
            at,
            expected: `seeds of shard ${nth(part)}`,
            received: `seed ${stray}`,
            hint: 'the result file may have been edited',
          },
        ];
  });
}

/** Reports past failures whose replay gave different results in different shards. */
function disagreements(parts: readonly Part[]): readonly MergeProblem[] {
  const known = new Map<string, string>();
  return parts.flatMap(({ regressions }, at) =>
    regressions.flatMap(({ file, verdict }) => {
      const before = known.get(file) ?? verdict;
      known.set(file, before);
      const hint =
        'the same run had two different results; check it with --determinism, or compare the machines';
      return before === verdict
        ? []
        : [{ at, expected: `${file}: ${before}`, received: `${file}: ${verdict}`, hint }];
    }),
  );
}
