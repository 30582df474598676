/** Decides from which stores each group reads with `ctx.storedValue`. */
import { readsStoredValues } from '../../../model/extensions.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import type { NodeGroup } from '../../../scenario/scenario.js';
import type { WorldCore } from '../../../sim/world/core.js';
import { StoredValues } from '../../../sim/world/stored-values.js';

/**
 * Returns the tracker of stored values, or `undefined` if no group needs it. A group reads from the stores that it can
 * reach. If it reaches none, it reads from the stores that its callers can reach.
 */
export function storedValuesOf(
  nodes: readonly NodeGroup[],
  { groups, kinds }: Pick<WorldCore, 'groups' | 'kinds'>,
): StoredValues | undefined {
  const modelOf = (name: string) => groups.get(name)?.model;
  const readers = nodes.filter(({ name, params }) => readsStoredValues.of(modelOf(name))?.(params));
  if (readers.length === 0) return undefined;
  // A model that declares no kind counts as a store if it runs no steps and calls no other group.
  const isStore = ({ name, params }: NodeGroup) =>
    modelOf(name)?.kind === undefined
      ? reachedFrom(nodes, name).size === 1 &&
        !Object.values(params).some((each) => typeof each === 'object' && 'steps' in each)
      : modelOf(name)!.kind === 'store';
  const storesFrom = (starts: readonly NodeGroup[]) =>
    nodes.filter(
      (group) => isStore(group) && starts.some(({ name }) => reachedFrom(nodes, name).has(group.name)),
    );
  const values = new StoredValues(kinds);
  for (const reader of readers) {
    const own = storesFrom([reader]);
    const callers = nodes.filter(({ name }) => reachedFrom(nodes, name).has(reader.name));
    values.addReader(
      reader.name,
      (own.length > 0 ? own : storesFrom(callers)).map(({ name }) => name),
    );
  }
  return values;
}
