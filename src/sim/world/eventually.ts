/**
 * Records the periods in which a liveness condition of a monitor does not hold.
 *
 * A condition is watched only if an expectation refers to it. Watching does not affect events or the digest.
 */

import type { UnmetRecord } from '../../analysis/run-record.js';
import { UsageError } from '../../kernel/thrown.js';
import type { Instant } from '../../kernel/time.js';
import { watchSteps } from './step-watch.js';
import type { World } from './world.js';

type Period = UnmetRecord['periods'][number];

/** Evaluates the condition after each step or crash of a member. Returns a function that gives the record at the end of the run. */
export function watchCondition(world: World, group: string, condition: string): () => UnmetRecord {
  const { members, monitor, model } = world.groups.get(group)!;
  const holds = monitor?.eventually?.[condition];
  if (monitor === undefined || holds === undefined)
    throw new UsageError(`the monitor of ${model!.name} must define the function eventually['${condition}']`);
  let periods: readonly Period[] = [];
  let unmet: Omit<Period, 'to'> | undefined;
  let checked = 0;
  const until = (to: Instant): readonly Period[] => {
    if (unmet === undefined) return periods;
    const length = to - unmet.from;
    // Only the longest period after some instant matters, so a period supersedes the shorter ones before it.
    return [...periods.filter((each) => each.to - each.from > length), { ...unmet, to }];
  };
  watchSteps(world.groups.get(group)!, (node) => {
    const { now } = world.kernel;
    const running = members.flatMap((id) => {
      const { mode, state, isHonest } = world.nodes[id]!;
      return mode === 'down' || !isHonest ? [] : { id, state };
    });
    if (running.length === 0) return;
    const result = holds(running);
    checked += 1;
    if (result === true) [periods, unmet] = [until(now), undefined];
    else
      unmet = {
        from: unmet?.from ?? now,
        node: unmet?.node ?? world.nodes[node]!.name,
        why: typeof result === 'string' ? result : undefined,
      };
  });
  return () => ({ group, condition, checked, periods: until(world.kernel.now) });
}
