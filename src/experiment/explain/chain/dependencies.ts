/** The dependencies between steps: through messages, and through the state of a node. */
import { type Change, type Flight, messageOf } from '../../../sim/journal/step.js';
import type { Facts } from './facts.js';
import { isCount, leavesIn, leavesOf } from './leaves.js';
import { type Merged, placeOf } from './merge.js';

/** The share of a step's relevance that passes to an earlier step. */
const FLOW = { message: 0.95, value: 0.8, role: 0.8, place: 0.75, kind: 0.68, node: 0.5 };

/** A direct dependency counts fully even if the earlier step concerns other operations. */
type Flow = readonly [earlier: Merged, share: number, isDirect: boolean];

/** For each step, the earlier steps that it depends on. */
export function dependenciesOf(all: readonly Merged[], facts: Facts): Map<Merged, readonly Flow[]> {
  const flows = new Map<Merged, readonly Flow[]>();
  /**
   * The last step that made a given change, keyed by node and change. There are keys for any change, a change of role,
   * each place in the state, each value that was written, and each kind of message that caused a change.
   */
  const latest = new Map<string, Merged>();
  /** For each message, the earlier steps that stored the values in that message. */
  const carried = new Map<Flight, readonly Flow[]>();
  for (const step of all) {
    const changes = facts.changesOf(step);
    const from = (what: string, share: number, isDirect = false): Flow[] => {
      const earlier = latest.get(`${step.node} ${what}`);
      return earlier === undefined ? [] : [[earlier, share, isDirect]];
    };
    const nameOf = (leaf: ReturnType<typeof leavesOf>[number]) =>
      `${facts.valuesIn([leaf]).length > 0 ? 'value' : leaf[0]}=${leaf[1]}`;
    for (const flight of step.sent)
      carried.set(
        flight,
        [...new Set(leavesOf(flight.message).map(nameOf))].flatMap((name) => from(name, FLOW.value)),
      );
    flows.set(step, [
      ...(step.source === undefined ? [] : [[step.source, FLOW.message, true] as const]),
      ...from('', FLOW.node),
      ...from(`kind ${messageOf(step)?.kind}`, step.event.kind === 'receive' ? FLOW.kind : 0),
      ...from('role', FLOW.role),
      ...changes
        .filter((each) => !isReset(each))
        .flatMap((each) => from(entryOf(each), FLOW.place, !facts.isTransient(each) && !isCount(each))),
      ...((step.event.kind === 'receive' && carried.get(step.event.flight)) || []),
    ]);
    if (changes.length === 0) continue;
    const written = leavesIn(changes, 'after');
    // The state may store a value under a different name than the message uses.
    const copied = leavesOf(messageOf(step)).filter(([, value]) => written.some((each) => each[1] === value));
    const keys = [
      '',
      `kind ${messageOf(step)?.kind}`,
      ...(changes.some(isNewRole) ? ['role'] : []),
      ...changes.map(entryOf),
    ];
    for (const key of [...keys, ...[...written, ...copied].map(nameOf)])
      latest.set(`${step.node} ${key}`, step);
  }
  return flows;
}

/** Whether a field changes from one word to another, as from `follower` to `candidate`. */
export const isNewRole = ({ path, before, after }: Change): boolean =>
  path.every((part) => typeof part === 'string') && typeof before === 'string' && typeof after === 'string';

/** The place of a change. All changes inside one entry of a collection have the same place. */
function entryOf({ path }: Change): string {
  const entry = path.findIndex((part) => typeof part !== 'string');
  return placeOf(entry < 0 ? path : path.slice(0, entry + 1));
}

/** Whether a set shrinks. This is treated as a reset, which does not depend on the previous contents. */
const isReset = ({ before, after }: Change): boolean =>
  before instanceof Set && after instanceof Set && after.size < before.size;
