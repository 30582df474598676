/** Keeps the operation mix of a client group valid when one share is edited. */
import { parseQuantity } from '../../language/quantity.js';
import type { Setting } from '../../scenario/settings.js';
import { written } from '../../scenario/sweep-values.js';

const MIX = /^clients\.[^.]+\.operations\./;

/** Rescales the other shares of a client's operation mix, so that the total stays 100 %. */
export function withMix(changed: Setting, values: readonly Setting[]): readonly Setting[] {
  const [mix] = MIX.exec(changed.path) ?? [];
  const others = values.filter(
    ({ path }) => mix !== undefined && path.startsWith(mix) && path !== changed.path,
  );
  const factor = (1 - shareOf(changed.value)) / others.reduce((sum, { value }) => sum + shareOf(value), 0);
  return [
    changed,
    ...others.map(({ path, value }) => ({ path, value: `${written(100 * factor * shareOf(value))}%` })),
  ];
}

function shareOf(text: string): number {
  const read = parseQuantity('ratio', text);
  return read.ok ? read.value : Number.NaN;
}
