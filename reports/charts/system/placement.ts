/** Orders the slots of each layer so that few arrows cross, and positions them so that arrows are short and straight. */
import { sumOf } from '../../../src/kernel/collect.js';
import type { Row } from './bands.js';
import { APART, breadthOf, type Link, type Slot } from './layers.js';

const SWEEPS = 12;
const ROUNDS = 30;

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
      // A slot without neighbours on that side keeps its position. The direction of tie-breaking alternates.
      const movable = layer.filter((slot) => near(slot).length > 0);
      const centres = new Map(
        movable.map((slot) => [slot, sumOf(near(slot), ({ at }) => at) / near(slot).length]),
      );
      if (sweep % 4 > 1) movable.reverse();
      movable.sort((a, b) => centres.get(a)! - centres.get(b)!);
      for (const [i, slot] of layer.entries()) if (centres.has(slot)) layer[i] = movable.shift()!;
      layer.sort((a, b) => (a.band ?? 0) - (b.band ?? 0));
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
  let crossings = 0;
  for (const a of links)
    for (const b of links) if (a.upper.at < b.upper.at && a.lower.at > b.lower.at) crossings++;
  return crossings;
}

/** Moves each slot towards its neighbours, within the room of its row. */
export function place(rows: readonly (readonly Row[])[], chains: readonly (readonly Link[])[]): void {
  for (let round = 0; round <= ROUNDS; round++)
    for (const { slots: layer, from, to } of (round % 2 === 0 ? rows : rows.toReversed()).flat()) {
      let previous = 0;
      const wishes = layer.map((slot) => {
        let sum = 0;
        let weight = 1e-6;
        for (const link of round === 0 ? [] : [...slot.up, ...slot.down]) {
          const { at } = link.upper === slot ? link.lower : link.upper;
          // Near neighbours pull hardest in the later rounds, so that slight bends become straight lines.
          const pull = stiffnessOf(link) / (round < ROUNDS / 2 ? 1 : Math.abs(at - slot.at) + 1);
          sum += pull * at;
          weight += pull;
        }
        const apart = previous + APART + slot.before;
        previous = slot.after;
        return { wish: sum / weight, weight, apart };
      });
      let low = from;
      let high = to - breadthOf(layer);
      for (const [i, at] of spread(wishes).entries()) {
        const slot = layer[i]!;
        slot.at = slot.before + Math.min(high, Math.max(low, at - slot.before));
        low += slot.before + slot.after + APART;
        high += slot.before + slot.after + APART;
      }
    }
  for (const chain of [...chains, ...chains.toReversed(), ...chains]) straighten(chain, rows);
}

/** An arrow should bend where arrows fan out or in, and rarely between two of its own lanes. */
const stiffnessOf = ({ upper, lower }: Link) =>
  upper.node === undefined && lower.node === undefined ? 4 : 1 / Math.max(upper.down.length, lower.up.length);

/** Aligns as many consecutive lanes of an arrow as space allows, starting at its lower end. */
function straighten(chain: readonly Link[], rows: readonly (readonly Row[])[]): void {
  const lanes = chain.slice(1).map(({ upper }) => upper);
  while (lanes.length > 0) {
    const run: Slot[] = [];
    let low = -Infinity;
    let high = Infinity;
    for (const lane of lanes.toReversed()) {
      const row = rows[lane.layer]!.find(({ slots }) => slots.includes(lane))!;
      const layer = row.slots;
      const left = layer[layer.indexOf(lane) - 1];
      const right = layer[layer.indexOf(lane) + 1];
      const from = Math.max(low, lane.before + (left ? left.at + left.after + APART : row.from));
      const to = Math.min(high, (right ? right.at - right.before - APART : row.to) - lane.after);
      if (from > to + 0.01 && run.length > 0) break;
      [low, high] = [from, to];
      run.push(lanes.pop()!);
    }
    const at = Math.min(high, Math.max(low, run[0]!.at));
    for (const lane of run) lane.at = at;
  }
}

/**
 * Returns the positions closest to the desired ones (by weighted least squares) that keep each item at least `apart`
 * after its predecessor. This is isotonic regression by pooling adjacent violators.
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
