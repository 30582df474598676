/**
 * Measures how long a system takes to react when a node is cut off.
 *
 * A model often counts ticks, or compares its clock with a deadline at each tick. No parameter or timer reveals such a
 * timeout. It shows as the time until a part of some node's state changes that stays the same in a run without faults.
 * The state of a program is hidden, so each kind of message that it sends stands for a part of it.
 */

import { put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { nodeOf } from '../../sim/faults/generate/nodes.js';
import type { Fault } from '../../sim/faults/index.js';
import type { World } from '../../sim/world/world.js';
import type { Models } from '../run/simulate.js';
import { probeWith } from './probe-run.js';

/** The share of a trial run in which the system starts up, and the share for which a node is then cut off. */
const START_UP = 0.25;
const CUT = 0.5;

/** The times at which each field of each group's state changed, and the end of the run. */
interface Changes {
  readonly byField: ReadonlyMap<string, readonly Instant[]>;
  readonly end: Instant;
}

/** Returns the slowest reaction to the loss of the group's first or last node, or `undefined` if there is none. */
export function reactionTimeOf(scenario: Scenario, models: Models, group: NodeGroup): Duration | undefined {
  const calm = changesIn(scenario, models, []);
  const at = Math.floor(START_UP * calm.end);
  const duration = Math.ceil(CUT * calm.end);
  const isSteady = (field: string) => (calm.byField.get(field) ?? []).every((time) => time < at);
  const delays = [1, group.count].flatMap((index) => {
    const action = { kind: 'partition', shape: { kind: 'isolate', of: nodeOf(group, index) } } as const;
    const { byField } = changesIn(scenario, models, [{ text: '', at, duration, action }]);
    return [...byField].flatMap(([field, times]) => {
      const first = times.find((time) => time > at && time < at + duration);
      return first !== undefined && isSteady(field) ? [first - at] : [];
    });
  });
  return delays.length === 0 ? undefined : Math.max(...delays);
}

/** Compares the fields of a node's state whenever it sends a message. An object counts as changed if it was replaced. */
function changesIn(scenario: Scenario, models: Models, faults: readonly Fault[]): Changes {
  const byField = new Map<string, Instant[]>();
  const copies = new Map<number, Readonly<Record<string, unknown>>>();
  const programs = scenario.nodes.flatMap(({ name, protocol }) => (protocol ? name : []));
  let world: World;
  const note = (name: string) => (byField.get(name) ?? put(byField, name, [])).push(world.kernel.now);
  const end = probeWith(faults, scenario, models, {
    steer(own) {
      world = own;
    },
    onSend({ id, group, state }, { kind }) {
      if (programs.includes(group.name)) note(`${group.name} sends ${kind}`);
      if (typeof state !== 'object' || state === null) return;
      const before = copies.get(id);
      for (const [field, value] of Object.entries(put(copies, id, { ...state }))) {
        if (before !== undefined && !Object.is(before[field], value)) note(`${group.name}.${field}`);
      }
    },
  });
  return { byField, end };
}
