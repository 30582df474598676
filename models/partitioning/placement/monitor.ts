/** Checks that each key belongs to a current member, and that membership changes move no keys unnecessarily. */
import type { Monitor, MonitoredGroup, NodeId } from '../../../src/model/index.js';
import { algorithmOf } from '../../kit/partitioners/index.js';
import { CHANGES } from './measure.js';
import type { Placement, State } from './types.js';

export function monitor({ name, check }: MonitoredGroup<Placement>): Monitor<Placement> {
  const checked = new Map<NodeId, State>();
  return {
    after(node, state) {
      if (checked.get(node) === state) return undefined;
      checked.set(node, state);
      const { layout, metrics } = state;
      const { lost, moves, keys } = metrics;
      const found = check(
        'owned',
        lost === 0,
        () => `${lost} of ${keys} keys of ${name(node)} are not assigned to any current member`,
      );
      if (found !== undefined || moves === undefined || !algorithmOf(layout.algorithm).movesLeast)
        return found;
      const strayed = CHANGES.reduce((sum, kind) => sum + (moves[kind]?.strayed ?? 0), 0);
      return check(
        'moves-least',
        strayed === 0,
        () => `${layout.algorithm} moved ${Math.round(strayed * keys)} of ${keys} keys unnecessarily`,
      );
    },
  };
}
