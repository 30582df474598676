/** Determines the classes of keys that a client group uses. */
import { cached } from '../../kernel/cached.js';
import { type KeyClass, keysOfClass, shareOfClass } from '../../language/keys/classes.js';
import { type Keys, keyBands } from '../../language/keys/index.js';
import { RARE_SHARE } from '../../model/episode.js';

interface Sender {
  readonly keys: Keys | undefined;
  readonly transactions?: unknown;
  readonly script?: unknown;
  readonly schedule?: unknown;
}

/** Lists the classes that the group's keys can belong to. Transactions and scripts have no single key, and so no class. */
export function keyClassesOf(group: Sender, classes: readonly KeyClass[] | undefined): readonly string[] {
  const { keys, transactions, script, schedule } = group;
  if (!classes?.length || transactions !== undefined || script !== undefined) return [];
  // In these cases the keys are not simply the numbers from 0 to `keys.count` - 1.
  if (keys === undefined || schedule !== undefined || keys.kind === 'own' || keys.kind === 'trace')
    return classes.map(({ name }) => name);
  return keys.only === undefined ? classesBelow(classes, keys.count) : [keys.only.name];
}

const classesBelow = cached((classes: readonly KeyClass[], count: number): readonly string[] =>
  classes.map(({ name }) => name).filter((name) => keysOfClass({ name, classes }, count).length > 0),
);

/** Lists the key classes that no client group uses. The list is empty if no group sends single-key operations. */
export function emptyKeyClasses(
  groups: readonly Sender[],
  classes: readonly KeyClass[] = [],
): readonly string[] {
  const used = groups.flatMap((group) =>
    group.keys?.only === undefined ? keyClassesOf(group, classes) : classesBelow(classes, group.keys.count),
  );
  return used.length === 0 ? [] : classes.map(({ name }) => name).filter((name) => !used.includes(name));
}

export interface RareClass {
  readonly name: string;
  /** Its share of the requests in the long run. */
  readonly share: number;
  /** Its first key. */
  readonly key: number;
}

/** Lists the classes that get so few of a group's requests that a run may have none. */
export const rareClassesOf = cached((group: Sender, classes: readonly KeyClass[]): readonly RareClass[] => {
  const { keys } = group;
  const names = keyClassesOf(group, classes);
  if (names.length < 2 || keys === undefined || keys.kind === 'own' || keys.kind === 'trace') return [];
  // A popularity that moves reaches all keys alike in the long run.
  const bands = (keys.kind !== 'shifting' && keyBands(keys)) || [{ end: keys.count, each: 1 / keys.count }];
  return names.flatMap((name) => {
    const own = { name, classes };
    const share = shareOfClass(own, bands);
    return share > 0 && share <= RARE_SHARE ? { name, share, key: keysOfClass(own, keys.count).at(0) } : [];
  });
});
