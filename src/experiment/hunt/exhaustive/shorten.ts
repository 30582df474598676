/** Removes the steps that a violation does not need from its path, which a depth-first search makes long. */

import type { Bounds } from './growth.js';
import { violatesInvariant } from './invariants.js';
import type { Subject } from './search.js';
import { pathTo, Space, type State, type Step, type Tables, UNREDUCED } from './space.js';
import { QUICK } from './transitions.js';

export function shortened(found: State, tables: Tables, subject: Subject, bounds: Bounds): readonly Step[] {
  const space = new Space(tables, { ...bounds, overtakes: Infinity }, UNREDUCED);
  const violates = ({ transition, history }: State) =>
    transition!.hasThrown || (subject === 'histories' && tables.histories.isViolated(history));

  /** Takes those of the steps that are possible. Returns their path if it has a violation. */
  function follow(steps: readonly Step[], state = space.first(), index = 0): Step[] | undefined {
    if (state.parent !== undefined && violates(state)) return pathTo(state);
    if (index === steps.length)
      return subject === 'invariants' && violatesInvariant(tables, pathTo(state)) ? pathTo(state) : undefined;
    const { transition, isCopy, isUnheard } = steps[index]!;
    const isSame = (each: State) =>
      each.transition!.event === transition.event &&
      each.duplicates > state.duplicates === isCopy &&
      each.isUnheard === isUnheard;
    const same = space.successors(state).filter(isSame);
    // Crashes differ by the messages that they lose.
    for (const next of transition.event.source === 'crash' && same.length > 0 ? same : [same[0] ?? state]) {
      const path = follow(steps, next, index + 1);
      if (path) return path;
    }
    return undefined;
  }

  let path = pathTo(found);
  for (let length = Infinity; path.length < length;) {
    length = path.length;
    for (let i = length - 1; i >= 0; i--) if (i < path.length) path = follow(path.toSpliced(i, 1)) ?? path;
  }
  // A late sync or job needs a fault, so the events that a node awaits come as early as they can.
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
