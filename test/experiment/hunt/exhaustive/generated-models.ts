/** Small protocols whose handlers are random tables. They have no purpose, but ignore, relay, store and forget as real ones do. */
import { drawsOf } from '../../../generator/systems.js';

const MODES = 3;
const KINDS = ['a', 'b', 'c'];
/** A request causes at most this many messages and events in a row. */
const HOPS = 4;

export function protocolOf(number: number) {
  const { between, oneOf } = drawsOf(`protocol ${number}`);
  const chance = (percent: number) => between(1, 100) <= percent;
  const count = oneOf([2, 2, 3]);
  const ruleOf = (kind: string) =>
    kind !== 'request' && chance(25)
      ? undefined
      : {
          mode: chance(60) ? between(0, MODES - 1) : undefined,
          adopts: chance(50),
          writes: chance(40),
          replies: chance(kind === 'request' ? 10 : 50),
          effects: Array.from({ length: kind === 'request' ? oneOf([1, 1, 2]) : oneOf([0, 1, 1]) }, () => ({
            how: oneOf(['next', 'next', 'next', 'back', 'self', 'sync', 'timer', 'job']),
            kind: oneOf(KINDS),
          })),
        };
  const handlerOf = (kind: string) => {
    const rules = Array.from({ length: MODES }, () => ruleOf(kind));
    return (state, message, ctx) => {
      const rule = rules[state.mode];
      if (rule === undefined) return;
      const { request = message, hops = HOPS, value = request.value } = message;
      state.mode = rule.mode ?? state.mode;
      if (rule.adopts && value !== null) state.value = value;
      if (rule.writes) ctx.disk.write('state', state);
      if (rule.replies) return ctx.ok(request, request.f === 'read' ? state.value : request.value);
      for (const { how, kind } of hops > 0 ? rule.effects : []) {
        const next = { kind, request, hops: hops - 1, value: value ?? state.value };
        if (how === 'sync') ctx.disk.sync(next);
        else if (how === 'timer') ctx.setTimer(next, 10_000_000);
        else if (how === 'job') ctx.serve('cores', 100_000, next);
        else ctx.send((ctx.self + { next: 1, back: count - 1, self: 0 }[how]!) % count, next);
      }
    };
  };
  const forbidden = Array.from({ length: count }, () => between(1, MODES - 1));
  const never = [...(chance(30) ? ['message-reordered'] : []), ...(chance(30) ? ['message-lost'] : [])];
  const model = {
    rules: ['modes'],
    assumes: () => ({ never }),
    resources: () => ({ cores: { servers: 1, queueLimit: Infinity } }),
    init: (_saved, ctx) => ctx.disk.read('state') ?? { mode: 0, value: null },
    on: Object.fromEntries(['request', ...KINDS].map((kind) => [kind, handlerOf(kind)])),
    monitor({ check }) {
      const modes = forbidden.map(() => 0);
      return {
        after(node, { mode }) {
          modes[node] = mode;
          return check('modes', String(modes) !== String(forbidden), () => `the modes are ${modes}`);
        },
      };
    },
  };
  const faults = oneOf([{ crashes: 1 }, { timeouts: 1 }, { duplicates: 1 }, { crashes: 1, timeouts: 1 }, {}]);
  const bounds = {
    operations: 2,
    crashes: 0,
    timeouts: 0,
    duplicates: 0,
    ...faults,
    overtakes: oneOf([0, 0, 1, Infinity]),
  };
  const text = `
duration: 1s
nodes: { db: { model: ./own.ts, count: ${count} } }
network: { duplicate: 1% }
clients: { app: { target: db, arrivals: poisson(10/s), operations: { read: 50%, write: 50% } } }
expect: [ linearizable(app) ]`;
  return { model, text, bounds };
}
