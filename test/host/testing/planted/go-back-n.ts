/** Go-back-N (Tanenbaum, Computer Networks): the first node copies its log to the second over a link that loses and reorders. */
import { defineModel, type Json, messages } from '../../../../src/model/index.js';
import { HEAD, type Protocol } from './plant.js';

interface State {
  log: Json[];
  acked: number;
}

type Own = { kind: 'data'; index: number; item: Json } | { kind: 'ack'; length: number } | { kind: 'resend' };

export const goBackN: Protocol = {
  bugs: ['accepts an item out of turn', 'stops the timer too early'],
  scenario: {
    count: 2,
    duration: '2s',
    clients: { app: { target: 'n', arrivals: 'poisson(40/s)', operations: { write: '100%' }, until: '1s' } },
    expect: ['invariant(n.prefix)', 'eventually(n.complete) within 500ms'],
  },
  model: (misbehaves) =>
    defineModel({
      ...HEAD,
      name: 'go-back-n',
      messages: messages<Own>(),
      rules: ['prefix'],
      eventually: ['complete'],
      assumes: () => ({ never: ['crash', 'message-altered', 'record-lost'] }),
      init: (): State => ({ log: [], acked: 0 }),
      monitor({ check, members }) {
        let sent: readonly Json[] = [];
        return {
          after(node, { log }) {
            if (node === members[0]) sent = log;
            return check(
              'prefix',
              log.at(-1) === sent[log.length - 1],
              () => 'the copy is not a prefix of the log',
            );
          },
          eventually: { complete: (nodes) => nodes.every(({ state }) => state.log.length === sent.length) },
        };
      },
      on: {
        request(state, request, ctx) {
          if (ctx.self !== ctx.members[0]) return ctx.redirect(request, ctx.members[0]!);
          const item = request.value ?? null;
          if (state.acked === state.log.length) ctx.setTimer({ kind: 'resend' }, 10e6);
          ctx.broadcast({ kind: 'data', index: state.log.push(item) - 1, item });
          ctx.ok(request, item);
        },
        data({ log }, { from, index, item }, ctx) {
          if (index === log.length || (index > log.length && misbehaves('accepts an item out of turn')))
            log.push(item);
          ctx.send(from, { kind: 'ack', length: log.length });
        },
        ack(state, { length }, ctx) {
          if (length <= state.acked) return;
          state.acked = length;
          if (length === state.log.length || misbehaves('stops the timer too early'))
            ctx.cancelTimer('resend');
        },
        resend({ log, acked }, _, ctx) {
          for (let index = acked; index < log.length; index++)
            ctx.broadcast({ kind: 'data', index, item: log[index]! });
          ctx.setTimer({ kind: 'resend' }, 10e6);
        },
      },
    }),
};
