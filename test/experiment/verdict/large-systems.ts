/** Systems with 100,000 requests a second, for the tests of brief runs. */

import { parseScenario } from '../../../src/host/builtin.js';
import { MILLISECOND, SECOND } from '../../../src/kernel/time.js';
import { type AnyModel, defineModel } from '../../../src/model/index.js';
import { models as builtin } from '../../support/small-scenario.js';

/** No file states its timer. */
const stalling = defineModel({
  name: 'test/stalling',
  about: 'A store that stalls for the last 100 ms of every second.',
  source: 'A test',
  leavesOut: 'Data.',
  params: {},
  init: () => ({}),
  on: {
    *request(_state, request, ctx) {
      const left = SECOND - (ctx.monotonicClock() % SECOND);
      if (left < 100 * MILLISECOND) yield* ctx.sleep(left);
      ctx.ok(request, null);
    },
  },
});

export const models = new Map<string, AnyModel>([...builtin, [stalling.name, stalling]]);

export function large({
  rate = 100_000,
  count = rate / 2000,
  steps = '',
  db = '',
  rest = '',
  bound = 'p99(users) < 50ms',
}: Partial<Record<'rate' | 'count', number> & Record<'steps' | 'db' | 'rest' | 'bound', string>> = {}) {
  const text = `
nodes:
  api: { model: service, count: ${count}, params: { cores: 4, operations: [ compute exponential(1ms), ${steps} ] } }
  ${db && `db: ${db}`}
clients: { users: { target: api, balance: random, arrivals: poisson(${rate}/s) } }
expect: [ ${bound} ]
${rest}`;
  const result = parseScenario(text, { file: 'large.yaml', models });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.scenario;
}

/** Each misses its bound only after more time than brief runs have. */
export const HAZARDS = {
  'a stall that no file states': {
    steps: 'by chance: { 20%: [ call db ] }',
    db: '{ model: test/stalling }',
  },
  'a slight overload on a rare path': {
    steps: 'by chance: { 2%: [ call db ] }',
    db: '{ model: service, params: { cores: 1, operations: [ compute exponential(0.525ms) ] } }',
  },
};
