/** Reads the `schedule` of a client group, which takes the place of its arrivals and operations. */

import type { Json } from '../../kernel/json.js';
import { childOf, type Node } from '../../language/document.js';
import { readSettings, type Section } from '../../language/read-settings.js';
import { itemsOf, join, type ParseContext, received } from '../../language/section.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { ClientGroup, ScheduledOperation } from '../../sim/workload/client-group.js';
import { sharesOf } from '../../sim/workload/schedule.js';
import type { CLIENT } from '../keys/client.js';
import { SCHEDULED } from '../keys/client.js';

/** Fields that cannot be combined with a schedule. */
export const NOT_WITH_SCHEDULE = [
  'arrivals',
  'operations',
  'transactions',
  'script',
  'keys',
  'from',
  'until',
  'maxOperations',
] as const;

const EXAMPLE = '- { at: 10ms, f: write, key: 0, value: 1 }';

/** The operations that a schedule names, or `undefined` if it names none. {@link readSchedule} reports the errors. */
export function scheduledOperations(node: Node): ClientGroup['operations'] | undefined {
  const names = (node.kind === 'list' ? node.items : []).flatMap((item) => {
    const f = childOf(item, 'f');
    return f?.kind === 'scalar' ? f.text : [];
  });
  return names.length === 0 ? undefined : sharesOf(names);
}

/** Returns the valid entries of the group's schedule, or `undefined` if it has no schedule. */
export function readSchedule(
  context: ParseContext,
  { node, values }: Section<typeof CLIENT>,
  path: string,
  groups: Groups,
  duration = Infinity,
): readonly ScheduledOperation[] | undefined {
  const list = node('schedule');
  if (list === undefined) return undefined;
  for (const key of NOT_WITH_SCHEDULE) {
    const problem = { expected: `either schedule or ${key}`, received: 'both', hint: undefined };
    if (node(key) !== undefined) context.report(node(key)!, join(path, key), problem);
  }
  const where = join(path, 'schedule');
  if (list.kind === 'list' ? list.items.length === 0 : list.kind === 'scalar' && list.value === null)
    context.report(list, where, {
      expected: 'a list of operations',
      received: 'none',
      hint: `such as ${EXAMPLE}`,
    });
  const { count = Infinity, target = '' } = values;
  const targets = groups.get(target)?.count ?? Infinity;
  return itemsOf(context, list, where, EXAMPLE).flatMap((item, i) => {
    const entry = readSettings(context, item, join(where, i), SCHEDULED, item.offset);
    const { at, client, f, key = 0, value = null, to } = entry.values;
    const report = (name: keyof typeof SCHEDULED, expected: string) => {
      const given = entry.node(name)!;
      context.report(given, join(join(where, i), name), {
        expected,
        received: received(given),
        hint: undefined,
      });
      return [];
    };
    if (at === undefined || client === undefined || f === undefined) return [];
    if (at >= duration) return report('at', 'a time before the end of the run');
    if (client > count) return report('client', `the number of a client, at most ${count}`);
    const nodes = to === undefined ? [] : to.kind === 'union' ? to.of : [to];
    const numbers = nodes.flatMap((each) =>
      each.kind === 'node' && each.group === target && each.index <= targets ? each.index : [],
    );
    if (numbers.length < nodes.length) return report('to', `nodes of ${target}, such as ${target}/1`);
    return { at, client, f, key: key as Json, value: value as Json, to: numbers };
  });
}
