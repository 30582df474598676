/** The popularity of a client group's keys. */
import { che } from '../../../analysis/stats/theory/che.js';
import { countHolding, put, sumOf } from '../../../kernel/collect.js';
import { pow } from '../../../kernel/math.js';
import { createStreams } from '../../../kernel/random.js';
import { type KeyClass, keysOfClass, shareOfClass } from '../../../language/keys/classes.js';
import { type Keys, keyBands } from '../../../language/keys/index.js';
import type { KeyOverlap, Load } from '../../../model/demand.js';

type SpreadOver = Load['keys']['spreadOver'];
/** Equally popular keys. `share` is the share of the requests for one of them. */
type Range = { readonly from: number; readonly size: number; readonly share: number };

const BAND_GROWTH = 1.1;
/** Keys with a smaller share of the requests are spread evenly, so that at most 100,000 keys are hashed. */
const HASHED_SHARE_MIN = 1e-5;
/** An even spread counts as rough if the relative standard deviation of a part's share exceeds this. */
const DEVIATION_MAX = 0.025;
/** Runs of distinct keys are counted in this many requests, which gives an error of about 1 %. */
const DRAWS = 50_000;

/** Keys whose popularity is unknown count as equally popular. `clients` is the number of clients. */
export function popularityOf(keys: Keys, clients: number, declared: readonly KeyClass[] = []): Load['keys'] {
  const { only, ...all } = keys;
  const count =
    keys.kind === 'own'
      ? clients
      : only === undefined
        ? keys.count
        : Math.max(1, keysOfClass(only, keys.count).length);
  const stated = keys.kind === 'own' ? undefined : bandsOf({ ...all, count } as Keys);
  const bands = stated ?? [{ end: count, each: 1 / count }];
  const ranges = bands.map(({ end, each }, i) => {
    const from = bands[i - 1]?.end ?? 0;
    return { from, keys: end - from, size: end - from, share: each };
  });
  const classes = only
    ? { [only.name]: 1 }
    : Object.fromEntries(
        declared.map(({ name }) => [name, shareOfClass({ name, classes: declared }, bands)]),
      );
  const known = new Map<number, number>();
  const requested = ranges.filter(({ share }) => share > 0);
  const hitRatio: Load['keys']['hitRatio'] = (entries, removed) => {
    if (removed === undefined) return known.get(entries) ?? put(known, entries, 1 - che(requested, entries));
    const { byKey, reads } = removed;
    return (
      1 -
      che(
        byKey.map((each) => ({ ...each, size: each.keys, removals: each.rate / reads })),
        entries,
      )
    );
  };
  const areNumbersKnown = stated !== undefined && only === undefined && keys.kind !== 'shifting';
  const spreads = new Map<string, ReturnType<SpreadOver>>();
  const spreadOver: SpreadOver = (parts, hash) => {
    const name = `${parts} ${hash?.name}`;
    const partOf = areNumbersKnown || keys.kind === 'scan' ? hash?.partOf : undefined;
    return spreads.get(name) ?? put(spreads, name, sharesOf(requested, parts, partOf));
  };
  const runs = new Map<number, number>();
  const distinctRuns = (length: number) =>
    keys.kind === 'scan'
      ? Math.ceil(length / count)
      : (runs.get(length) ?? put(runs, length, distinctRunsOf(requested, length)));
  return { count, bands, classes, hitRatio, spreadOver, distinctRuns, areOwn: keys.kind === 'own' };
}

/**
 * Counts the runs in a fixed sample. The formula of the birthday problem would give too few, because a run that begins
 * with a repeated key tends to begin with a popular one.
 */
function distinctRunsOf(ranges: readonly Range[], length: number): number {
  const uniform = createStreams('estimate').named('keys');
  let total = 0;
  const ends = ranges.map(({ size, share }) => (total += size * share));
  const samples = Math.ceil(DRAWS / length);
  let runs = samples;
  for (let sample = 0; sample < samples; sample++) {
    const run = new Set<number>();
    for (let left = length; left > 0; left--) {
      const drawn = uniform() * total;
      const { from, size } = ranges[countHolding(ends.length - 1, (i) => ends[i]! <= drawn)]!;
      const key = from + Math.floor(uniform() * size);
      if (run.has(key)) {
        runs++;
        run.clear();
      }
      run.add(key);
    }
  }
  return runs / samples;
}

/** Splits the requested keys of `own` wherever their popularity changes, in `own` or in one of the other streams. */
export function overlapOf(
  own: Load['keys'],
  others: readonly { readonly keys: Load['keys']; readonly rate: number }[],
): readonly KeyOverlap[] {
  const shareOf = ({ bands }: Load['keys'], key: number) =>
    bands[countHolding(bands.length, (i) => bands[i]!.end <= key)]?.each ?? 0;
  const all = new Set([own, ...others.map(({ keys }) => keys)]);
  const ends = [...new Set([...all].flatMap(({ bands }) => bands.map(({ end }) => end)))].sort(
    (a, b) => a - b,
  );
  return ends.flatMap((end, i) => {
    const from = ends[i - 1] ?? 0;
    const share = shareOf(own, from);
    const rate = sumOf(others, (other) => other.rate * shareOf(other.keys, from));
    return share > 0 && end > from ? { keys: end - from, share, rate } : [];
  });
}

function sharesOf(
  ranges: readonly Range[],
  parts: number,
  partOf: ((key: number) => number) | undefined,
): ReturnType<SpreadOver> {
  const placed = new Array<number>(parts).fill(0);
  let rest = 0;
  let squares = 0;
  for (const { from, size, share } of ranges)
    if (partOf !== undefined && share >= HASHED_SHARE_MIN)
      for (let key = from; key < from + size; key++) placed[partOf(key)]! += share;
    else {
      rest += size * share;
      squares += size * share * share;
    }
  if (partOf === undefined) {
    const hottest = Math.max(...ranges.map(({ share }) => share));
    placed[0] = hottest;
    rest -= hottest;
    squares -= hottest * hottest;
  }
  // If keys fall on parts at random, this is the variance of a part's share relative to the even share.
  const variance = (parts - 1) * squares;
  return {
    shares: placed.map((share) => share + rest / parts),
    isRough: variance > DEVIATION_MAX * DEVIATION_MAX,
  };
}

/**
 * Divides the keys into bands. Each band has the weight of its middle key, which needs no table.
 */
function bandsOf(keys: Keys): Load['keys']['bands'] | undefined {
  if (keys.kind !== 'zipf' && keys.kind !== 'shifting') return keyBands(keys);
  const bands: { end: number; keys: number; weight: number }[] = [];
  for (let from = 0; from < keys.count; from = bands.at(-1)!.end) {
    const end = Math.min(keys.count, Math.max(from + 1, Math.floor(from * BAND_GROWTH)));
    bands.push({ end, keys: end - from, weight: pow((from + 1 + end) / 2, -keys.exponent) });
  }
  const total = sumOf(bands, (band) => band.keys * band.weight);
  return bands.map(({ end, weight }) => ({ end, each: weight / total }));
}

/** The fewest entries with which an LRU cache reaches a hit ratio. */
export const entriesFor = ({ count, hitRatio }: Load['keys'], wanted: number): number =>
  countHolding(count, (i) => hitRatio(i + 1) < wanted - 1e-9) + 1;

/** The share of the requests that the most popular key receives. */
export const hottestOf = ({ bands }: Load['keys']): number => Math.max(...bands.map(({ each }) => each));
