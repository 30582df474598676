/** Minimises a loss on a grid, and finds how far each coordinate can move before the loss exceeds a limit. */

/** One index for each parameter. */
export type Position = readonly number[];
/** The caller caches the simulations, so a position may be evaluated many times. */
export type Loss = (position: Position) => Promise<number>;

const SCAN = [0, 0.25, 0.5, 0.75, 1];

/** Tries values over the whole range of each parameter, because the loss is flat wherever there is spare capacity. */
export async function scan(sizes: readonly number[], loss: Loss): Promise<Position> {
  let best: Position = sizes.map((size) => size >> 1);
  for (const [i, size] of sizes.entries())
    for (const share of SCAN) {
      const next = best.with(i, Math.round(share * (size - 1)));
      if ((await loss(next)) < (await loss(best))) best = next;
    }
  return best;
}

/** A pattern search over all parameters except `fixed`. Diagonal moves handle parameters that offset each other. */
export async function descend(
  sizes: readonly number[],
  loss: Loss,
  start: Position,
  fixed = -1,
): Promise<Position> {
  const moves = sizes.reduce<number[][]>(
    (all, _, i) => all.flatMap((move) => (i === fixed ? [0] : [0, -1, 1]).map((sign) => [...move, sign])),
    [[]],
  );
  let best = start;
  for (let parts = 8; ;) {
    const from = best;
    for (const move of moves) {
      const next = best.map((at, i) =>
        Math.max(0, Math.min(sizes[i]! - 1, at + move[i]! * Math.ceil(sizes[i]! / parts))),
      );
      if ((await loss(next)) < (await loss(best))) best = next;
    }
    if (best !== from) continue;
    if (parts >= Math.max(...sizes)) return best;
    parts *= 2;
  }
}

/** Finds how far parameter `i` can move towards `end` with the loss within `limit`, refitting the other parameters. */
export async function reach(
  sizes: readonly number[],
  loss: Loss,
  best: Position,
  i: number,
  end: number,
  limit: number,
): Promise<number> {
  const fits = async (at: number) =>
    (await loss(best.with(i, at))) <= limit ||
    (await loss(await descend(sizes, loss, best.with(i, at), i))) <= limit;
  if (await fits(end)) return end;
  let inside = best[i]!;
  let outside = end;
  while (Math.abs(outside - inside) > 1) {
    const middle = (inside + outside) >> 1;
    if (await fits(middle)) inside = middle;
    else outside = middle;
  }
  return inside;
}
