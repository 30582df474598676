/** Rules for client groups with a `script`, which takes the place of their arrivals and operations. */

import type { Node } from '../../language/document.js';
import type { Section } from '../../language/read-settings.js';
import { join, type ParseContext } from '../../language/section.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { CLIENT } from '../keys/client.js';

/** Fields that cannot be combined with a script. */
export const NOT_WITH_SCRIPT = [
  'arrivals',
  'operations',
  'transactions',
  'restarts',
  'keys',
  'until',
  'maxOperations',
  'history',
] as const;

/** Returns the fields of this client group. `arrivals` is not required if the group has a script or a schedule. */
export function withScript<F extends typeof CLIENT>(node: Node, fields: F): F {
  if (node.kind !== 'map' || !node.entries.some(({ key }) => key === 'script' || key === 'schedule'))
    return fields;
  return { ...fields, arrivals: { ...fields.arrivals, default: 'trace([0s])' } };
}

export function checkScript(
  context: ParseContext,
  { node, values }: Section<typeof CLIENT>,
  path: string,
  groups: Groups,
): void {
  if (node('script') === undefined) return;
  const report = (key: Parameters<typeof node>[0], expected: string, received: string, hint?: string) => {
    const at = node(key);
    if (at !== undefined) context.report(at, join(path, key), { expected, received, hint });
  };
  for (const key of NOT_WITH_SCRIPT) report(key, `either script or ${key}`, 'both');
  const { target = '' } = values;
  if (groups.get(target)?.operations?.includes('begin') === false)
    report(
      'target',
      'a store with the operations begin, execute, commit and rollback',
      target,
      'such as transactions/store',
    );
  if ([...groups.values()].filter((each) => each.target === target).length > 1)
    report('target', 'a store without other clients', target, 'a script needs exclusive access to the table');
}
