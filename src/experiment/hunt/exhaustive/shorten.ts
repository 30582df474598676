/** Removes the steps that a violation does not need from its path, which a depth-first search makes long. */

import { violatesInvariant } from './invariants.js';
import type { Subject } from './search.js';
import { type Bounds, pathTo, Space, type State, type Step, type Tables, UNREDUCED } from './space.js';
import { QUICK } from './transitions.js';

export function shortened(found: State, tables: Tables, subject: Subject, bounds: Bounds): readonly Step[] {
  const space = new Space(tables, { ...bounds, overtakes: Infinity }, UNREDUCED);
  const violates = ({ transition, history }: State) =>
    transition!.hasThrown || (subject === 'histories' && tables.histories.isViolated(history));

  /** Takes those of the steps that are possible. Returns their path if it has a violation. */
  function follow(steps: readonly Step[]): Step[] | undefined {
    let state = space.first();
    for (const { transition, isCopy } of steps) {
      const { duplicates } = state;
      const isSame = (each: State) =>
        each.transition!.event === transition.event && each.duplicates > duplicates === isCopy;
      state = space.successors(state).find(isSame) ?? state;
      if (state.parent !== undefined && violates(state)) return pathTo(state);
    }
    return subject === 'invariants' && violatesInvariant(tables, pathTo(state)) ? pathTo(state) : undefined;
  }

  let path = pathTo(found);
  for (let length = Infinity; path.length < length;) {
    length = path.length;
    for (let i = length - 1; i >= 0; i--) if (i < path.length) path = follow(path.toSpliced(i, 1)) ?? path;
  }
  // No fault can hold back a job, so the events that a node awaits come as early as they can.
  for (let i = 1; i < path.length; i++) {
    if (!QUICK.includes(path[i]!.transition.event.source)) continue;
    for (let j = 0; j < i; j++) {
      const moved = follow(path.toSpliced(i, 1).toSpliced(j, 0, path[i]!));
      if (moved?.length !== path.length) continue;
      path = moved;
      break;
    }
  }
  return path;
}
