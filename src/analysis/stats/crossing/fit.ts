/**
 * Fits a monotone curve to noisy measurements, and finds where the curve and its confidence band cross the bound.
 *
 * Source: Oron and Flournoy, "Centered isotonic regression", Statistics in Biopharmaceutical Research 9 (2017).
 */
import { greatest } from '../../../kernel/collect.js';

/** The two sides of a crossing. */
export type Side = 'pass' | 'fail';

/** A quantity with the runs that any pass needs, and with the most runs that one value may get. */
export type ByEffort<T> = Readonly<Record<'usual' | 'most', T>>;

/** What is known about one value. All values use the same seeds, in the same order. */
export interface Probe {
  readonly value: number;
  /**
   * The logarithm of the share of its bound that the tightest metric uses, so it is negative if all bounds seem to hold.
   * It is infinite if only the side is known, and `NaN` if not even that is.
   */
  readonly excess: number;
  /** Set once the runs decide the side. */
  readonly side?: Side | undefined;
  /** Whether the value gets no further evidence. Without a side, it is then too close to call. */
  readonly isFinal: boolean;
  readonly runs: number;
  /** The excess after smaller numbers of runs. */
  readonly earlier?: ReadonlyMap<number, number>;
  /** How far the excess must be from 0 for runs to decide each side. */
  readonly noise?: ByEffort<Readonly<Record<Side, number>>> | undefined;
  /** The value at which these runs predict that a resource saturates. It only chooses the next value. */
  readonly saturation?: number | undefined;
}

export const NO_NOISE = { usual: { pass: 0, fail: 0 }, most: { pass: 0, fail: 0 } } as const;

/** A probe on a scale that grows towards the cheap end. */
export interface Placed extends Probe {
  readonly at: number;
}

export interface Fit {
  /** The position of the crossing. If all probes hold, it lies just beyond the cheapest. */
  readonly at: number;
  /** Whether the metric has no finite value on one side, so that `at` is only the middle of a gap. */
  readonly isCliff: boolean;
  /** How far from the crossing a value must be for runs to decide it. It is infinite if no probe is that far. */
  clearance(side: Side): ByEffort<number>;
}

export const directionOf = (side: Side): number => (side === 'fail' ? 1 : -1);

/** Separates a crossing from a probe at the same position. */
export const EPSILON = 1e-9;

/** An excess beyond this says nothing about the distance to the crossing. */
const EXCESS_MAX = 4;

/**
 * Fits the crossing beyond the cheapest probe that holds. Returns `undefined` if none does.
 *
 * @param probes in ascending order of position
 * @param reach how far the band is trusted beyond a probe that it leaves undecided
 */
export function fitOf(probes: readonly Placed[], reach = 0): Fit | undefined {
  const all = probes.map((each) => ({ ...each, excess: correctedExcess(each, probes) }));
  const cheapest = all.findLast(({ excess }) => excess < 0);
  if (cheapest === undefined) return undefined;
  // A failure on the safe side, such as that of too many threads, belongs to another crossing.
  const other = all.findLast(({ at, side }) => at < cheapest.at && side === 'fail')?.at ?? -Infinity;
  const branch = all.filter(({ at, excess }) => at >= cheapest.at || (at > other && excess < Infinity));
  const curve = branch.filter((each) => !isSuperseded(each, branch));
  const root = rootOf(curve) ?? rootOf(all.filter(({ at }) => at >= cheapest.at))!;
  const low = branch.findLast(({ side }) => side === 'pass')?.at ?? branch[0]!.at;
  const high = branch.find(({ side }) => side === 'fail')?.at ?? all.at(-1)!.at + 2 * EPSILON;
  const at = Math.max(low + EPSILON, Math.min(root.at, high - EPSILON));
  const noisy = curve.filter(({ noise }) => noise);
  const clearance = (side: Side, effort: keyof ByEffort<number>) => {
    const noiseAt = (probe: Placed) => nearest(noisy, probe)?.noise?.[effort][side] ?? 0;
    const band = curve.map((each) => ({ ...each, excess: each.excess - directionOf(side) * noiseAt(each) }));
    const distanceOf = (position = -Infinity) => Math.max(0, directionOf(side) * (position - at));
    const distance = distanceOf(rootOf(band)?.at);
    // Noise falls faster than a straight line to a distant probe suggests.
    const blurred = Math.max(0, ...band.map((each) => distanceOf(each.at)).filter((each) => each < distance));
    return blurred > 0 && distance < Infinity
      ? Math.min(distance, blurred + Math.max(blurred, reach))
      : distance;
  };
  return {
    at,
    isCliff: root.isCliff,
    clearance: (side) => ({ usual: clearance(side, 'usual'), most: clearance(side, 'most') }),
  };
}

const nearest = (probes: readonly Placed[], to: Placed) =>
  greatest(probes, ({ at }) => -Math.abs(at - to.at));

/** Common seeds have common luck. What further seeds have changed at a neighbour, they would also change here. */
function correctedExcess(probe: Placed, probes: readonly Placed[]): number {
  if (probe.side !== undefined || probe.isFinal) return probe.excess;
  const better = probes.filter(({ excess, earlier }) =>
    Number.isFinite(excess - (earlier?.get(probe.runs) ?? Infinity)),
  );
  const neighbour = nearest(better, probe);
  return (
    probe.excess + (neighbour ? correctedExcess(neighbour, probes) - neighbour.earlier!.get(probe.runs)! : 0)
  );
}

/** Between two probes with more runs, an undecided one would only add its noise. */
function isSuperseded({ at, runs, side, isFinal }: Placed, probes: readonly Placed[]): boolean {
  const better = probes.filter((each) => each.runs > 3 * runs && Number.isFinite(each.excess));
  return !side && !isFinal && better.some((each) => each.at < at) && better.some((each) => each.at > at);
}

/** Pools adjacent violators, and interpolates. Returns `undefined` if the curve is nowhere below 0. */
function rootOf(points: readonly Placed[]): Pick<Fit, 'at' | 'isCliff'> | undefined {
  const blocks: Pick<Placed, 'at' | 'excess' | 'runs'>[] = [];
  for (const { at, excess, runs } of points) {
    let block = { at, runs, excess: excess < EXCESS_MAX ? Math.max(excess, -EXCESS_MAX) : EXCESS_MAX };
    while (blocks.length > 0 && blocks.at(-1)!.excess > block.excess) {
      const last = blocks.pop()!;
      const total = last.runs + block.runs;
      const pooled = (key: 'at' | 'excess') => (last.runs * last[key] + block.runs * block[key]) / total;
      block = { at: pooled('at'), excess: pooled('excess'), runs: total };
    }
    blocks.push(block);
  }
  const below = blocks.findLast(({ excess }) => excess < 0);
  const above = blocks.find(({ excess }) => excess >= 0);
  if (below === undefined || above === undefined) return below && { at: Infinity, isCliff: true };
  // A pool whose members all lie on one side of the bound keeps the crossing beyond all of them.
  const first = points.findIndex(({ excess }) => !(excess < 0));
  const last = points.findLastIndex(({ excess }) => excess < 0);
  const [low, high] = first > last ? [points[last]!, points[first]!] : [below, above];
  const isCliff = !(Math.max(-low.excess, high.excess) < EXCESS_MAX);
  return {
    at: low.at + (isCliff ? 0.5 : low.excess / (low.excess - high.excess)) * (high.at - low.at),
    isCliff,
  };
}
