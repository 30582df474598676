/** The hi/lo allocator of identifiers: the first node hands out blocks of two, and every node serves from its block. */
import { defineModel, messages } from '../../../../src/model/index.js';
import { HEAD, type Protocol } from './plant.js';

interface State {
  nextBlock: number;
  ids: number[];
}

type Own =
  { kind: 'refill' } | { kind: 'synced'; to: number; block: number } | { kind: 'block'; block: number };

export const hiLo: Protocol = {
  bugs: ['grants before the sync', 'saves the block that it grants'],
  scenario: {
    count: 3,
    duration: '1s',
    clients: {
      app: { target: 'n', arrivals: 'poisson(80/s)', operations: { generate: '100%' }, timeout: '100ms' },
    },
    expect: ['unique-ids(app)'],
  },
  model: (misbehaves) =>
    defineModel({
      ...HEAD,
      name: 'hi-lo',
      messages: messages<Own>(),
      init: (_, ctx): State => ({ nextBlock: Number(ctx.disk.read('next') ?? 0), ids: [] }),
      on: {
        request(state, request, ctx) {
          if (state.ids.length > 0) return ctx.ok(request, state.ids.shift()!);
          ctx.send(ctx.members[0]!, { kind: 'refill' });
          ctx.fail(request, 'no identifier left');
        },
        refill(state, { from }, ctx) {
          const block = state.nextBlock++;
          ctx.disk.write('next', misbehaves('saves the block that it grants') ? block : state.nextBlock);
          if (misbehaves('grants before the sync')) ctx.send(from, { kind: 'block', block });
          else ctx.disk.sync({ kind: 'synced', to: from, block });
        },
        synced: (_, { to, block }, ctx) => ctx.send(to, { kind: 'block', block }),
        block(state, { block }) {
          state.ids.push(100 + 2 * block, 101 + 2 * block);
        },
      },
    }),
};
