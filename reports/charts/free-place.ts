/** Finds a place for a label in a panel, where it covers nothing that is already drawn. */

/** A rectangle in pixels, with `x <= x2` and `y <= y2`. */
export type Box = Readonly<Record<'x' | 'x2' | 'y' | 'y2', number>>;
type Size = Readonly<Record<'width' | 'height', number>>;
type Point = Readonly<Record<'x' | 'y', number>>;

/** The distance between the places that are tried, in pixels. */
const STEP = 3;
/** The costs of covering a box and of crossing the curve, in pixels of distance from the preferred place. */
const COVERING = 10_000;
const CROSSING = 40;

const overlap = (a: Box, b: Box): boolean => a.x < b.x2 && b.x < a.x2 && a.y < b.y2 && b.y < a.y2;

/** Whether the line from `a` to `b`, which runs from left to right, passes through the box. */
function crosses(box: Box, a: Point, b: Point): boolean {
  const from = Math.max(box.x, a.x);
  const to = Math.min(box.x2, b.x);
  if (from >= to) return false;
  const at = (x: number) => a.y + ((b.y - a.y) * (x - a.x)) / (b.x - a.x);
  return Math.min(at(from), at(to)) < box.y2 && Math.max(at(from), at(to)) > box.y;
}

/**
 * Finds the positions that cover the fewest `taken` boxes, and returns the one with the smallest `distance`. The label
 * crosses `curve` only if every other position is much further away.
 */
export function freePlace(
  label: Size,
  panel: Size,
  taken: readonly Box[],
  curve: readonly Point[],
  distance: (box: Box) => number,
): Box {
  const boxAt = (x: number, y: number) => ({ x, x2: x + label.width, y, y2: y + label.height });
  let best = { box: boxAt(STEP, 0), cost: Infinity };
  for (let y = 0; y + label.height < panel.height; y += STEP)
    // A label that is wider than the panel still gets the best height.
    for (let x = STEP; x === STEP || x + label.width < panel.width; x += STEP) {
      const box = boxAt(x, y);
      let cost = distance(box);
      if (cost >= best.cost) continue;
      cost += COVERING * taken.filter((other) => overlap(box, other)).length;
      if (curve.some((point, i) => i > 0 && crosses(box, curve[i - 1]!, point))) cost += CROSSING;
      if (cost < best.cost) best = { box, cost };
    }
  return best.box;
}
