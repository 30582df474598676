/** Writes the fates of steered messages as ordinary faults. */

import type { Instant } from '../../../kernel/time.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Fault, FaultAction } from '../../../sim/faults/index.js';
import { messageName } from '../../../sim/faults/message-names.js';
import { inOrder } from '../candidates/plans.js';
import { withText } from '../candidates/refer.js';
import { WRITE } from './programs.js';
import { LOST, type Steered } from './steered-case.js';

/** The number of a node in its group: 2 for `db/2`. */
export const numberOf = (name: string): number => Number(name.slice(name.lastIndexOf('/') + 1));
export const groupOf = (name: string): string => name.slice(0, name.lastIndexOf('/'));
export const nodeNamed = (name: string): Selector => ({
  kind: 'node',
  group: groupOf(name),
  index: numberOf(name),
});

export const faultBetween = (at: Instant, end: Instant, action: FaultAction): Fault =>
  withText({ at, duration: end - at, action });

/** Each fault begins at the instant at which its message is sent. */
export function withMessageFaults({ scenario, messages, isOrdered }: Steered): Scenario {
  const faults = [...scenario.faults];
  /** The number of messages delivered so far per channel and instant, and the number of writes per node and instant. */
  const passed = new Map<string, number>();
  for (const sent of messages) {
    const { at, until, copyUntil } = sent;
    const from = nodeNamed(sent.from);
    const to = nodeNamed(sent.to);
    if (sent.message === WRITE) {
      const ends = [...new Set([sent.from, sent.to])];
      const groups = scenario.nodes.filter(({ name }) => ends.some((end) => groupOf(end) === name));
      // A reset can hit only a node that runs a program, and not the store that replies to it.
      const possible = groups.some(({ env }) => env) ? groups.filter(({ env }) => env) : groups;
      const node = ends.find((name) => possible.some((group) => group.name === groupOf(name)));
      const only = (passed.get(`${node} ${at}`) ?? 0) + 1;
      if (until === undefined)
        for (const end of ends) passed.set(`${end} ${at}`, (passed.get(`${end} ${at}`) ?? 0) + 1);
      else faults.push(faultBetween(at, at + 1, { kind: 'reset', nodes: nodeNamed(node!), share: 1, only }));
      continue;
    }
    const key = `${sent.channel} ${at}`;
    const skip = passed.get(key) ?? 0;
    const next = { nodes: to, from, message: messageName(sent.message), ...(skip > 0 && { skip }) };
    if (copyUntil !== undefined)
      faults.push(faultBetween(at, copyUntil, { kind: 'hold-next', ...next, copy: true }));
    if (until === undefined) passed.set(key, skip + 1);
    else if (until === LOST) faults.push(faultBetween(at, at + 1, { kind: 'drop-next', ...next }));
    else if (isOrdered)
      faults.push(faultBetween(at, until, { kind: 'hold', shape: { kind: 'one-way', from, to } }));
    else faults.push(faultBetween(at, until, { kind: 'hold-next', ...next }));
  }
  return { ...scenario, faults: inOrder(faults) };
}
