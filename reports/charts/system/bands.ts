/** Gives each frame its own band across all layers and keeps its nodes in that band, so that frames do not overlap. */
import { sumOf } from '../../../src/kernel/collect.js';
import type { Graph } from './geometry.js';
import { APART, breadthOf, type Link, type Slot } from './layers.js';

/** The room between a frame and its contents, and the additional room for its name at the top. */
export const FRAME_PADDING = 10;
export const FRAME_HEAD = 16;
/** How far slots may stand outside the widest layer on each side, in pixels. */
const SLACK = 16;

/** Consecutive slots of a layer, and the space available to them. */
export interface Row {
  readonly slots: readonly Slot[];
  readonly from: number;
  readonly to: number;
}

/** Gives the slots of frame `f` the band `f`. Other slots in the same layers share a band between the middle frames. */
export function assignBands(
  { nodes }: Graph,
  layers: readonly (readonly Slot[])[],
  chains: readonly (readonly Link[])[],
): void {
  const slots = layers.flat();
  for (const slot of slots) slot.band = slot.node === undefined ? undefined : nodes[slot.node]!.frame;
  const framed = slots.filter(({ band }) => band !== undefined);
  const spans = (some: readonly Slot[], { layer }: Slot) =>
    some.some((each) => each.layer <= layer) && some.some((each) => each.layer >= layer);
  for (const chain of chains)
    for (const { upper: lane } of chain.slice(1))
      lane.band = [chain.at(-1)!.lower.band, chain[0]!.upper.band].find((band) =>
        spans(
          framed.filter((each) => each.band === band),
          lane,
        ),
      );
  const middle = Math.ceil(new Set(framed.map(({ band }) => band)).size / 2) - 0.5;
  for (const slot of slots) if (spans(framed, slot)) slot.band ??= middle;
}

/** Splits each ordered layer into one row for each band. A layer without bands may use the whole width. */
export function rowsOf(layers: readonly (readonly Slot[])[], gap: number): readonly (readonly Row[])[] {
  const bands = [...new Set(layers.flat().flatMap(({ band }) => band ?? []))].sort((a, b) => a - b);
  const inBand = (layer: readonly Slot[], band: number) => layer.filter((slot) => slot.band === band);
  const widths = bands.map((band) => Math.max(...layers.map((layer) => breadthOf(inBand(layer, band)))));
  const startOf = (i: number) => sumOf(widths.slice(0, i), (width) => width + APART + gap);
  const total = startOf(bands.length) - APART - gap;
  const half = Math.max(total, ...layers.map(breadthOf)) / 2 + SLACK;
  return layers.map((layer) =>
    layer[0]?.band === undefined
      ? [{ slots: layer, from: -half, to: half }]
      : bands.map((band, i) => {
          const from = startOf(i) - total / 2;
          return { slots: inBand(layer, band), from, to: from + widths[i]! };
        }),
  );
}
