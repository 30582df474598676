/** The workloads of an eventually consistent set or counter. Each node is read once more after the recovery. */
import type { Json } from '../../../kernel/json.js';
import { INTEGER, LIST } from './bodies.js';
import { between, FINAL_READS, type FinalSteps, type Workload, withReads } from './workload.js';

interface Replicated {
  readonly check: 'set-full' | 'pn-counter';
  /** The type of an update, and the field of its argument. */
  readonly update: readonly [type: string, field: string];
  /** The field of the reply to a read. */
  readonly result: string;
  /** Draws the argument of an update. By default it is unique. */
  draw?(uniform: () => number): Json;
}

const replicated = ({ check, update: [type, field], result, draw }: Replicated): Workload => ({
  operations: withReads(type),
  check,
  start: ({ uniform }) => ({
    adapt: (drawn) => (draw && drawn.f === type ? { ...drawn, value: draw(uniform) } : drawn),
    *perform({ f, value = null }) {
      if (f === type) {
        yield { type, body: { [field]: value }, reply: {} };
        return null;
      }
      const reply = yield {
        type: 'read',
        body: {},
        reply: { [result]: check === 'set-full' ? LIST : INTEGER },
      };
      return reply[result] ?? [];
    },
    finalReads: readUntilAnswered,
  }),
});

function* readUntilAnswered(): FinalSteps {
  for (let tries = 1; !(yield { f: 'read' }).isOk && tries < FINAL_READS.tries; tries++)
    yield FINAL_READS.pause;
}

export const broadcast = replicated({
  check: 'set-full',
  update: ['broadcast', 'message'],
  result: 'messages',
});
export const gSet = replicated({ check: 'set-full', update: ['add', 'element'], result: 'value' });

const counter = (least: number): Workload =>
  replicated({
    check: 'pn-counter',
    update: ['add', 'delta'],
    result: 'value',
    draw: (uniform) => between(uniform, least, 4),
  });

export const gCounter = counter(0);
export const pnCounter = counter(-5);
