/** Hermes (Katsarakis et al., ASPLOS 2020): a write invalidates all replicas, and reads are local. */
import { defineModel, type Json, messages, type Request } from '../../../../src/model/index.js';
import { HEAD, type Protocol } from './plant.js';

interface State {
  value: Json;
  stamp: number;
  isValid: boolean;
  write: { request: Request; stamp: number; acks: number[] } | null;
}

type Own = { kind: 'inv'; stamp: number; value: Json } | { kind: 'ack' | 'val'; stamp: number };

export const hermes: Protocol = {
  bugs: ['validates any version', 'takes an older version', 'counts an old acknowledgement'],
  scenario: {
    count: 3,
    duration: '1s',
    clients: {
      app: {
        count: 3,
        target: 'n',
        arrivals: 'poisson(100/s)',
        operations: { read: '60%', write: '40%' },
        keys: 'uniform(1)',
        timeout: '100ms',
      },
    },
    expect: ['linearizable(app)'],
  },
  model: (misbehaves) =>
    defineModel({
      ...HEAD,
      name: 'hermes',
      messages: messages<Own>(),
      assumes: () => ({ never: ['crash', 'message-altered', 'record-lost'] }),
      init: (): State => ({ value: null, stamp: 0, isValid: true, write: null }),
      on: {
        request(state, request, ctx) {
          if (request.f === 'read')
            return state.isValid ? ctx.ok(request, state.value) : ctx.fail(request, 'invalid');
          if (request.f !== 'write' || state.write?.stamp === state.stamp) return ctx.fail(request, 'busy');
          const stamp = 10 * (Math.floor(state.stamp / 10) + 1) + ctx.self;
          const value = request.value ?? null;
          Object.assign(state, { value, stamp, isValid: false, write: { request, stamp, acks: [] } });
          ctx.broadcast({ kind: 'inv', stamp, value });
        },
        inv(state, { from, stamp, value }, ctx) {
          if (stamp > state.stamp || (stamp < state.stamp && misbehaves('takes an older version')))
            Object.assign(state, { value, stamp, isValid: false });
          ctx.send(from, { kind: 'ack', stamp });
        },
        ack(state, { from, stamp }, ctx) {
          const { write } = state;
          if (write === null || write.acks.includes(from)) return;
          if (stamp !== write.stamp && !misbehaves('counts an old acknowledgement')) return;
          if (write.acks.push(from) < ctx.members.length - 1) return;
          state.write = null;
          state.isValid ||= state.stamp === write.stamp;
          ctx.broadcast({ kind: 'val', stamp: write.stamp });
          ctx.ok(write.request, write.request.value ?? null);
        },
        val(state, { stamp }) {
          state.isValid ||= stamp === state.stamp || misbehaves('validates any version');
        },
      },
    }),
};
