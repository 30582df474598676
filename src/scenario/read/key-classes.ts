/** Connects client groups with the classes of keys: the setting `keyClass`, and names that would be ambiguous. */

import { entriesIn, type Node } from '../../language/document.js';
import { keysOfClass, unknownKeyClass } from '../../language/keys/classes.js';
import { type Keys, printKeys } from '../../language/keys/index.js';
import type { Section } from '../../language/read-settings.js';
import { join, type ParseContext } from '../../language/section.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { emptyKeyClasses } from '../../sim/workload/key-classes.js';
import type { ScenarioContext } from '../context.js';
import type { CLIENT } from '../keys/client.js';
import { reportNoEffect } from './no-effect.js';

/** The distributions that can be applied to the keys of a class. */
const RESTRICTABLE: readonly string[] = ['uniform', 'zipf', 'hot', 'scan'];

/** The unstated keys of hunts and of checks. `defaults/keys.ts` replaces them for other runs. */
const FEW_KEYS: Keys = { kind: 'uniform', count: 10 };

/** Returns the keys of a client group, restricted to its `keyClass` if it has one. */
export function readClientKeys(
  context: ParseContext,
  { values, node }: Section<typeof CLIENT>,
  path: string,
): Keys {
  const { keyClass: name, keys = FEW_KEYS } = values;
  if (name === undefined) return keys;
  const { keyClasses: classes = [] } = context;
  const wrong = (expected: string, hint: string) => ({ expected, received: name, hint });
  const other = (['transactions', 'script', 'schedule'] as const).find((key) => node(key) !== undefined);
  const only = { name, classes };
  const problem =
    unknownKeyClass(classes, name) ??
    (other !== undefined
      ? wrong(`no keyClass in a group with ${other}`, 'remove keyClass')
      : !RESTRICTABLE.includes(keys.kind)
        ? wrong(`no keyClass with ${keys.kind} keys`, `keyClass applies to ${RESTRICTABLE.join(', ')}`)
        : keysOfClass(only, keys.count).length === 0
          ? wrong(`a class that has a key in ${printKeys(keys)}`, 'use more keys, as in keys: uniform(1000)')
          : undefined);
  if (problem === undefined) return { ...keys, only };
  context.report(node('keyClass')!, join(path, 'keyClass'), problem);
  return keys;
}

/** Reports key classes that share a name with another part of a group, because `users.NAME` would be ambiguous. */
export function checkKeyClassNames(context: ParseContext, node: Node | undefined, groups: Groups): void {
  for (const { key, keyOffset } of entriesIn(node)) {
    const [meaning] = [...groups.values()].flatMap(({ name, operations, regions, versions }) =>
      Object.entries({ 'an operation': operations, 'a region': regions, 'a version': versions }).flatMap(
        ([what, names]) => (names?.includes(key) ? `${what} of ${name}` : []),
      ),
    );
    if (meaning !== undefined)
      context.reportAt(keyOffset, join('keyClasses', key), {
        expected: 'a name that no operation, client region or version has',
        received: `${key}, which is also ${meaning}`,
        hint: 'rename the class',
      });
  }
}

/** Reports classes that contain no key of any client group, such as 0.01% of 500 keys. */
export function checkEmptyKeyClasses(
  context: ScenarioContext,
  node: Node | undefined,
  clients: readonly ClientGroup[],
): void {
  const empty = emptyKeyClasses(clients, context.keyClasses);
  const used = [...new Set(clients.flatMap(({ keys }) => (keys === undefined ? [] : printKeys(keys))))];
  for (const { key, value } of entriesIn(node))
    if (empty.includes(key))
      reportNoEffect(context, value, join('keyClasses', key), {
        needs: `a class that has a key in ${used.join(' or ')}`,
        hint: 'use a larger share or more keys, or remove the class',
        causes: clients.map(({ name }) => `clients.${name}.keys`),
      });
}
