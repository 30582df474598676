/** Records what one case exercises: the faults that hit each group, the handlers that run, and the operations that succeed. */

import type { Unexercised } from '../../analysis/results/hunt.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { effectsOf } from '../../scenario/never.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { World } from '../../sim/world/world.js';

export const keyOfPart = ({ kind, group, name }: Pick<Unexercised, 'kind' | 'group' | 'name'>): string =>
  `${kind} ${group} ${name}`;

/** Whether the group runs a model of the user. Built-in models have handlers for features that a scenario may not use. */
export const hasOwnModel = ({ model, env }: NodeGroup): boolean => model.startsWith('.') && env === undefined;

/** Adds each handler of the user's models to `keys` when it first runs. Later calls go directly to the handler. */
export function watchHandlers({ nodes }: Scenario, { groups }: World, keys: Set<string>): void {
  for (const { name: group } of nodes.filter(hasOwnModel)) {
    const { handlers } = groups.get(group)!;
    for (const { kind: name, id, run } of handlers) {
      const first: typeof run = (state, message, ctx) => {
        keys.add(keyOfPart({ kind: 'handler', group, name }));
        watched.run = run;
        return run(state, message, ctx);
      };
      const watched = { kind: name, id, run: first };
      handlers[id] = watched;
    }
  }
}

/** Adds the faults and operations of a finished run to `keys`. */
export function addExercised({ faults }: Scenario, record: RunRecord, keys: Set<string>): void {
  record.faults.forEach(({ nodes, affected }, i) => {
    if (affected === 0) return;
    for (const group of new Set(nodes.map((node) => node.slice(0, node.lastIndexOf('/')))))
      for (const name of effectsOf(faults[i]!.action)) keys.add(keyOfPart({ kind: 'fault', group, name }));
  });
  for (const { name: group, operations } of record.clients) {
    const succeeded = new Set<string>();
    for (const { outcome, f, name = f } of operations) if (outcome === 'ok') succeeded.add(name);
    for (const name of succeeded) keys.add(keyOfPart({ kind: 'operation', group, name }));
  }
}
