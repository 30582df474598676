/** The selectors `leader` and `follower` for stores that elect a leader. */
import type { NodeId, NodeView } from '../../src/model/index.js';

type Selector<State> = (nodes: readonly NodeView<State>[]) => readonly NodeId[];

/** `leader`: the leader of the latest term, if there is one; `follower`: all other nodes that are up. */
export const leaderSelectors = <State extends { readonly role: string }>(
  termOf: (state: State) => number,
): { readonly leader: Selector<State>; readonly follower: Selector<State> } => ({
  leader(nodes) {
    let latest: { readonly id: NodeId; readonly term: number } | undefined;
    for (const { id, state } of nodes) {
      if (state?.role !== 'leader') continue;
      const term = termOf(state);
      if (latest === undefined || term > latest.term) latest = { id, term };
    }
    return latest === undefined ? [] : [latest.id];
  },
  follower: (nodes) =>
    nodes.filter(({ state }) => state !== undefined && state.role !== 'leader').map(({ id }) => id),
});

/** The names of these selectors, for the `roles` of a model. */
export const leaderRoles = (_params: unknown, nodes: number) => ({
  leader: 'the leader',
  follower: nodes > 1 && 'the followers',
});
