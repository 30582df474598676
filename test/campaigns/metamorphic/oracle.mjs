/**
 * Tries to refute a PASS with plain runs: one that is 16 times as long, and some with the faults at other times.
 *
 * It reads only the values of single runs, and so shares no rule with the verdict that it checks. One seed scouts. A
 * suspicion counts if most fresh seeds then miss the bound by more than 10 %, or violate the property.
 */
import { FAR, usedBy } from './bounds.mjs';

const LENGTHS = 16;
const USED_MAX = 1.1;
const FRESH_SEEDS = { long: 3, short: 7 };
const MOVES = 10;
/** Only the worst moves of an expectation get fresh seeds, because each is another chance of a false alarm. */
const SUSPECTED_MOVES_MAX = 2;

const UNITS_S = { ns: 1e-9, us: 1e-6, ms: 1e-3, s: 1, m: 60, min: 60, h: 3600, d: 86_400 };

export function secondsOf(text = '0s') {
  const [, number, unit] = /^([\d.]+)([a-z]+)$/.exec(text);
  return number * UNITS_S[unit];
}

export const timeText = (seconds) => `${Number(seconds.toFixed(3))}s`;

/** The evaluations of one run, each with the share of its bound that it uses. */
export function plainRun({ api }, { scenario, models }, seed) {
  const { evaluations } = api.runOne(scenario, models, seed, { histories: 'needed' }).summary;
  return evaluations.map(({ value, verdict, checked, worst, at }, i) => {
    const metric = api.boundedBy(scenario.expect[i]);
    const withoutValue = verdict === 'fail' && checked > 0 ? FAR : 0;
    return {
      value,
      verdict,
      used: metric && value !== undefined ? usedBy(value, metric) : withoutValue,
      isWorstCase: worst !== undefined || metric?.isMaximum === true,
      at_s: worst ? (worst.from + worst.to) / 2e9 : at && at / 1e9,
    };
  });
}

export function createOracle(build, cache) {
  const measure = (design, seed) =>
    cache([design, seed], async () => {
      const loaded = await build.load(design);
      if (loaded === undefined) throw new Error(`invalid design: ${JSON.stringify(design)}`);
      return plainRun(build, loaded, seed);
    });
  const confirm = async (relation, witness, index, seeds) => {
    const used = [];
    const misses = () => used.filter((each) => each > USED_MAX).length;
    while (Math.max(misses(), used.length - misses()) < seeds / 2)
      used.push((await measure(witness, `fresh-${used.length + 1}`))[index].used);
    return misses() > seeds / 2 ? { relation, expectation: witness.expect[index], used, witness } : undefined;
  };
  async function* suspicions(design, indices, end_s) {
    const stated = await measure(design, 'scout');
    for (const i of indices) if (stated[i].used > 1) yield ['seeds', design, i, FRESH_SEEDS.short];
    const moves = [];
    for (const moved of movesOf(design)) moves.push({ moved, values: await measure(moved, 'scout') });
    for (const i of indices) {
      const worst = moves.toSorted((a, b) => b.values[i].used - a.values[i].used);
      for (const { moved, values } of worst.slice(0, SUSPECTED_MOVES_MAX))
        if (values[i].used > 1) yield ['fault time', moved, i, FRESH_SEEDS.short];
    }
    const long = { ...design, duration: timeText(end_s) };
    // A window does not change a maximum, but tells its time.
    const located = {
      ...long,
      expect: long.expect.map((text) =>
        text.replace(/^max\(.*\) <=? \S+$/, `$& in every ${timeText(secondsOf(design.duration) / 2)}`),
      ),
    };
    const values = await measure((await build.load(located)) ? located : long, 'scout');
    for (const i of indices) {
      const { used, isWorstCase, at_s = end_s } = values[i];
      if (used > 1)
        yield ['length', isWorstCase ? periodAround(design, at_s, end_s) : long, i, FRESH_SEEDS.long];
    }
  }
  return {
    measure,
    /** Whether fresh seeds miss a failed bound at the times that a FAIL names, which `refute` may not have tried. */
    async confirmsFailure(design, { expectations, followUp: { moved, continuedTo_s: end_s } = {} }) {
      const later = end_s ? periodAround(design, end_s, end_s) : design;
      const witness = moved ? movedBy(design, moved.to_s - moved.from_s) : later;
      for (const [i, { verdict }] of expectations.entries())
        if (verdict === 'fail' && (await confirm('failure', witness, i, FRESH_SEEDS.long))) return true;
      return false;
    },
    /**
     * Returns the first confirmed miss, if any. Its `witness` is the design that shows it. The design must state its
     * times, and have a lasting load.
     */
    async refute(design, indices = [...design.expect.keys()], end_s = longEndOf(design)) {
      for await (const suspicion of suspicions(design, indices, end_s)) {
        const miss = await confirm(...suspicion);
        if (miss) return miss;
      }
      return undefined;
    },
  };
}

export const longEndOf = ({ duration }) => LENGTHS * secondsOf(duration);

/** A longer period has a larger maximum by chance alone, so fresh seeds measure one of the stated length. */
function periodAround(design, at_s, end_s) {
  const duration = secondsOf(design.duration);
  const length = duration - secondsOf(design.warmUp);
  const to = Math.max(duration, Math.min(end_s, Math.round(at_s + length / 2)));
  return { ...design, duration: timeText(to), warmUp: timeText(to - length) };
}

/** The faults move together. They keep half of their distance from both ends of the measured period. */
function movesOf(design) {
  const { faults = [] } = design;
  const movable = faults.filter(isMovable);
  const first = Math.min(...movable.map(({ at }) => secondsOf(at)));
  const last = Math.max(...movable.map((fault) => secondsOf(fault.at) + secondsOf(fault.for)));
  const earliest = (secondsOf(design.warmUp) - first) / 2;
  const latest = (secondsOf(design.duration) - last) / 2;
  if (movable.length === 0 || earliest > 0 || latest < 0) return [];
  return Array.from({ length: MOVES }, (_, i) => {
    // The multiples of the golden ratio cover the range evenly, and are in step with no period.
    return movedBy(design, earliest + (((i + 1) * 0.618034) % 1) * (latest - earliest));
  });
}

const isMovable = ({ at, pinned }) => !pinned && secondsOf(at) > 0;

function movedBy(design, shift_s) {
  const move = (fault) => ({ ...fault, at: timeText(secondsOf(fault.at) + shift_s) });
  return { ...design, faults: design.faults.map((fault) => (isMovable(fault) ? move(fault) : fault)) };
}
