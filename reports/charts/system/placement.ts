/** Orders the slots of each layer so that few arrows cross, and positions them so that arrows are short and straight. */
import { sumOf } from '../../../src/kernel/collect.js';
import { APART, type Slot } from './layers.js';

const SWEEPS = 12;
const ROUNDS = 40;

/** Sorts the layers in place by the barycentre heuristic, and returns the number of crossings. */
export function order(layers: Slot[][]): number {
  const renumber = (layer: readonly Slot[]) => {
    for (const [i, slot] of layer.entries()) slot.at = i;
  };
  layers.forEach(renumber);
  let best = { crossings: Infinity, layers };
  for (let sweep = 0; sweep < SWEEPS && best.crossings > 0; sweep++) {
    const isDown = sweep % 2 === 0;
    for (const layer of isDown ? layers : layers.toReversed()) {
      const near = (slot: Slot) => (isDown ? above(slot) : below(slot));
      // A slot without neighbours on that side keeps its place. Ties are broken both ways in turn.
      const movable = layer.filter((slot) => near(slot).length > 0);
      const centres = new Map(
        movable.map((slot) => [slot, sumOf(near(slot), ({ at }) => at) / near(slot).length]),
      );
      if (sweep % 4 > 1) movable.reverse();
      movable.sort((a, b) => centres.get(a)! - centres.get(b)!);
      for (const [i, slot] of layer.entries()) if (centres.has(slot)) layer[i] = movable.shift()!;
      renumber(layer);
    }
    const crossings = sumOf(layers, crossingsBelow);
    if (crossings < best.crossings) best = { crossings, layers: layers.map((layer) => [...layer]) };
  }
  layers.splice(0, layers.length, ...best.layers);
  return best.crossings;
}

const above = ({ up }: Slot) => up.map(({ upper }) => upper);
const below = ({ down }: Slot) => down.map(({ lower }) => lower);

function crossingsBelow(layer: readonly Slot[]): number {
  const links = layer.flatMap(({ down }) => down);
  return sumOf(links, (a) => sumOf(links, (b) => Number(a.upper.at < b.upper.at && a.lower.at > b.lower.at)));
}

/** Moves each slot towards its neighbours, without making the picture wider than its widest layer needs. */
export function place(layers: readonly (readonly Slot[])[]): void {
  const breadthOf = (layer: readonly Slot[]) =>
    sumOf(layer, ({ before, after }) => before + after + APART) - APART;
  const half = Math.max(...layers.map(breadthOf)) / 2 + 20;
  for (let round = 0; round <= ROUNDS; round++)
    for (const layer of round % 2 === 0 ? layers : layers.toReversed()) {
      let [used, left] = [0, breadthOf(layer)];
      const wishes = layer.map((slot, i) => {
        // Near neighbours pull hardest in the later rounds, so that slight bends become straight lines.
        const pulls = (round === 0 ? [] : [...above(slot), ...below(slot)]).map(({ at, node }) => ({
          at,
          weight:
            (node === undefined && slot.node === undefined ? 3 : 1) /
            (round < ROUNDS / 2 ? 1 : Math.abs(at - slot.at) + 2),
        }));
        const weight = sumOf(pulls, (pull) => pull.weight);
        const wish = weight === 0 ? 0 : sumOf(pulls, (pull) => pull.at * pull.weight) / weight;
        const range = { low: used + slot.before - half, high: half - left + slot.before };
        used += slot.before + slot.after + APART;
        left -= slot.before + slot.after + APART;
        const apart = (layer[i - 1]?.after ?? 0) + APART + slot.before;
        return { wish, weight: weight || 0.001, apart, ...range };
      });
      for (const [i, at] of spread(wishes).entries())
        layer[i]!.at = Math.min(wishes[i]!.high, Math.max(wishes[i]!.low, at));
    }
}

/**
 * Returns the positions closest to the wishes, by weighted least squares, in which each item is at least `apart` after
 * its predecessor. This is isotonic regression by pooling adjacent violators.
 */
export function spread(
  items: readonly { readonly wish: number; readonly weight: number; readonly apart: number }[],
): number[] {
  const offsets: number[] = [];
  const pools: { mean: number; weight: number; count: number }[] = [];
  for (const { wish, weight, apart } of items) {
    offsets.push((offsets.at(-1) ?? 0) + apart);
    const pool = { mean: wish - offsets.at(-1)!, weight, count: 1 };
    while (pools.length > 0 && pools.at(-1)!.mean > pool.mean) {
      const last = pools.pop()!;
      pool.mean = (pool.mean * pool.weight + last.mean * last.weight) / (pool.weight + last.weight);
      pool.weight += last.weight;
      pool.count += last.count;
    }
    pools.push(pool);
  }
  return pools
    .flatMap(({ mean, count }) => Array<number>(count).fill(mean))
    .map((mean, i) => mean + offsets[i]!);
}
