/** Mutual exclusion by permission (Ricart and Agrawala, CACM 1981). A node gives up a claim after 100 ms. */
import { defineModel, messages } from '../../../../src/model/index.js';
import { HEAD, type Protocol } from './plant.js';

interface State {
  clock: number;
  phase: 'idle' | 'waiting' | 'inside';
  claim: number;
  grants: number[];
  deferred: [node: number, claim: number][];
}

export const ricartAgrawala: Protocol = {
  bugs: ['yields on a tie', 'counts a grant for an earlier claim'],
  scenario: {
    count: 3,
    duration: '1s',
    clients: {
      app: { target: 'n', arrivals: 'poisson(60/s)', operations: { enter: '100%' }, balance: 'random' },
    },
    expect: ['invariant(n.exclusion)'],
  },
  model: (misbehaves) =>
    defineModel({
      ...HEAD,
      name: 'ricart-agrawala',
      messages: messages<{ kind: 'ask' | 'grant'; claim: number } | { kind: 'leave' }>(),
      rules: ['exclusion'],
      assumes: () => ({ never: ['crash', 'message-altered', 'record-lost'] }),
      init: (): State => ({ clock: 0, phase: 'idle', claim: 0, grants: [], deferred: [] }),
      monitor({ check, name }) {
        const inside = new Set<number>();
        return {
          after(node, { phase }) {
            if (phase === 'inside') inside.add(node);
            else inside.delete(node);
            return check(
              'exclusion',
              inside.size < 2,
              () => `${[...inside].map(name).join(' and ')} are inside`,
            );
          },
        };
      },
      on: {
        request(state, request, ctx) {
          ctx.ok(request, null);
          if (state.phase !== 'idle') return;
          Object.assign(state, { phase: 'waiting', claim: ++state.clock, grants: [] });
          ctx.broadcast({ kind: 'ask', claim: state.claim });
          ctx.setTimer({ kind: 'leave' }, 100e6);
        },
        ask(state, { from, claim }, ctx) {
          state.clock = Math.max(state.clock, claim);
          const winsTie = () => claim === state.claim && ctx.self < from && !misbehaves('yields on a tie');
          const defers =
            state.phase === 'inside' || (state.phase === 'waiting' && (state.claim < claim || winsTie()));
          if (defers) state.deferred.push([from, claim]);
          else ctx.send(from, { kind: 'grant', claim });
        },
        grant(state, { from, claim }, ctx) {
          if (state.phase !== 'waiting' || state.grants.includes(from)) return;
          if (claim !== state.claim && !misbehaves('counts a grant for an earlier claim')) return;
          if (state.grants.push(from) < ctx.members.length - 1) return;
          state.phase = 'inside';
          ctx.setTimer({ kind: 'leave' }, 20e6);
        },
        leave(state, _, ctx) {
          state.phase = 'idle';
          for (const [node, claim] of state.deferred.splice(0)) ctx.send(node, { kind: 'grant', claim });
        },
      },
    }),
};
