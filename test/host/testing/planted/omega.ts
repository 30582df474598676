/** The eventual leader Ω (Chandra and Toueg, JACM 1996): each node follows the first node that it does not suspect. */
import { defineModel, messages } from '../../../../src/model/index.js';
import { HEAD, type Protocol } from './plant.js';

export const omega: Protocol = {
  bugs: ['watches only its first leader'],
  scenario: { count: 5, duration: '3s', expect: ['eventually(n.one-leader) within 1s'] },
  model: (misbehaves) =>
    defineModel({
      ...HEAD,
      name: 'omega',
      messages: messages<{ kind: 'beat' | 'tick' | 'suspect' }>(),
      eventually: ['one-leader'],
      assumes: () => ({ clockDriftMax: 0.1 }),
      init(_, ctx) {
        ctx.setTimer({ kind: 'tick' }, 50e6);
        ctx.setTimer({ kind: 'suspect' }, 200e6);
        return { leader: ctx.members[0]! };
      },
      monitor: () => ({
        after: () => undefined,
        eventually: {
          'one-leader': (nodes) => nodes.some(({ id }) => nodes.every(({ state }) => state.leader === id)),
        },
      }),
      on: {
        request: (state, request, ctx) => ctx.ok(request, state.leader),
        tick(state, _, ctx) {
          if (state.leader === ctx.self) ctx.broadcast({ kind: 'beat' });
          ctx.setTimer({ kind: 'tick' }, 50e6);
        },
        beat(state, { from }, ctx) {
          if (from > state.leader) return;
          state.leader = from;
          ctx.setTimer({ kind: 'suspect' }, 200e6);
        },
        suspect(state, _, ctx) {
          state.leader = Math.min(ctx.self, state.leader + 1);
          if (state.leader === ctx.self || !misbehaves('watches only its first leader'))
            ctx.setTimer({ kind: 'suspect' }, 200e6);
        },
      },
    }),
};
