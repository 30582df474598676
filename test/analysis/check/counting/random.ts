/** Small random histories for the counting checkers, both correct and incorrect. */
import type {
  CountingCheckerName as AnyName,
  DeliveryName,
} from '../../../../src/analysis/history/counting-names.js';
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import type { Random } from '../atomic.js';

/** `delivery.test.ts` has the properties of the delivery checkers. */
export type CountingCheckerName = Exclude<AnyName, DeliveryName | 'lag' | 'kafka'>;

interface Drawn {
  readonly f: string;
  readonly input: Json;
  /** Generates a random result, which can be anything that such an object might return. */
  readonly result: () => Json;
}

type Draw = (random: Random, serial: number) => Drawn;

const always = (value: Json) => () => value;
const some = (random: Random, of: number): Json[] =>
  Array.from({ length: of }, (_, i) => i).filter(() => random(3) > 0);

/** Numbers are small, so that a random result is often correct by chance. */
export const DRAWS: { readonly [name in CountingCheckerName]: Draw } = {
  queue: drawQueue,
  'total-queue': drawQueue,
  set: drawSet(false),
  'set-full': drawSet(true),
  counter: drawCounter,
  'pn-counter': drawCounter,
  'unique-ids': (random) => ({ f: 'generate', input: null, result: () => random(30) }),
  'long-fork': (random, serial) =>
    serial < 3
      ? { f: 'write', input: [['w', serial, 1]], result: always([['w', serial, 1]]) }
      : {
          f: 'read',
          input: [0, 1, 2].map((key) => ['r', key, null]),
          result: () => [0, 1, 2].map((key) => ['r', key, random(3) < 2 ? 1 : null]),
        },
  'causal-reverse': drawWrites,
  comments: drawWrites,
  bank(random) {
    const transfer = { from: 0, to: 1, amount: 1 + random(3) };
    if (random(2) === 0) return { f: 'transfer', input: transfer, result: always(transfer) };
    const result = (): Json => {
      const held = random(12) - 1;
      const other = random(8) === 0 ? null : 10 - held + (random(8) === 0 ? transfer.amount : 0);
      return { 0: held, [random(12) === 0 ? 2 : 1]: other };
    };
    return { f: 'read', input: null, result };
  },
};

function drawWrites(random: Random, serial: number): Drawn {
  return random(2) === 0
    ? { f: 'write', input: serial, result: always(serial) }
    : { f: 'read', input: null, result: () => some(random, serial) };
}

function drawQueue(random: Random): Drawn {
  const value = random(3);
  return random(2) === 0
    ? { f: 'enqueue', input: value, result: always(value) }
    : { f: 'dequeue', input: null, result: () => random(3) };
}

function drawSet(twice: boolean): Draw {
  return (random, serial) => {
    // Some elements are added a second time.
    const element = random(6) === 0 ? random(serial + 1) : serial;
    if (random(2) === 0) return { f: 'add', input: element, result: always(element) };
    const result = () => (twice && random(40) === 0 ? [0, 0] : some(random, serial));
    return { f: 'read', input: null, result };
  };
}

function drawCounter(random: Random): Drawn {
  const value = random(5) - 1;
  return random(2) === 0
    ? { f: 'add', input: value, result: always(value) }
    : { f: 'read', input: null, result: () => random(6) };
}

/** Generates overlapping operations of three processes. Operations that are open at the end never complete. */
export function historyOf(random: Random, draw: Draw): Operation[] {
  const history: Operation[] = [];
  const open = new Map<number, { readonly drawn: Drawn; readonly at: number }>();
  const length = 4 + random(24);
  for (let position = 0; position < length; position++) {
    const process = random(3);
    const one = open.get(process);
    if (one === undefined) {
      const drawn = draw(random, history.length);
      open.set(process, { drawn, at: history.length });
      const { f, input } = drawn;
      const times = { start: position, end: Infinity, invokedAt: position * 1e6, completedAt: undefined };
      const id = history.length;
      history.push({ id, process, f, key: undefined, input, output: null, outcome: 'info', ...times });
      continue;
    }
    open.delete(process);
    const outcome = random(6) > 0 ? 'ok' : random(2) === 0 ? 'fail' : 'info';
    if (outcome === 'info') continue;
    const output = outcome === 'ok' ? one.drawn.result() : null;
    const { input } = history[one.at]!;
    history[one.at] = {
      ...history[one.at]!,
      outcome,
      output,
      input: input ?? output,
      end: position,
      completedAt: position * 1e6,
      ...(random(2) === 0 && { final: true }),
    };
  }
  return history;
}
