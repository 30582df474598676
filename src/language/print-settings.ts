/** Writes the values of settings in scenario notation, which `read-settings.ts` reads back. */
import { isQuantityKind, notation } from './quantity-format.js';
import { defaultOf } from './read-settings.js';
import { isRuled, type Setting, type Settings, type Tree } from './setting.js';

export type Mapping = Readonly<Record<string, Tree>>;

export function printValue(value: unknown, setting: Setting): Tree {
  const { kind, keys, print, none, optional } = setting;
  if (value === undefined) return undefined;
  if (print !== undefined) return print(value as never);
  if (keys !== undefined) return (optional ? printSettings : printUnlessEmpty)(keys, value as object);
  if (value === none) return 'none';
  if (value === Infinity) return 'unlimited';
  if (isRuled(setting)) return undefined;
  return isQuantityKind(kind) ? notation(kind, value as number) : (value as Tree);
}

/**
 * Returns the keys that differ from their defaults, in the order of their declarations.
 *
 * @param ruled what to write for the keys that depend on others. `undefined` omits a key.
 */
export function printSettings<S extends Settings>(
  settings: S,
  data: object,
  ruled: { readonly [K in keyof S]?: Tree } = {},
): Mapping {
  const printed = Object.entries(settings).map(([key, setting]) => {
    if (Object.hasOwn(ruled, key)) return [key, ruled[key]];
    const tree = printValue(Reflect.get(data, key), setting);
    const isDefault = tree !== undefined && tree === printValue(defaultOf(setting), setting);
    return [key, isDefault ? undefined : tree];
  });
  return Object.fromEntries(printed.filter(([, tree]) => tree !== undefined));
}

export function printUnlessEmpty(settings: Settings, data: object): Mapping | undefined {
  const mapping = printSettings(settings, data);
  return Object.keys(mapping).length === 0 ? undefined : mapping;
}
