/**
 * Time that the counting checkers take for histories of a million operations.
 *
 * The objects are atomic and clients overlap at random, so these histories are correct. For each checker, a second
 * history has many wrong results. Run with `npm run bench -- counting [operations [checker]]`.
 */

import { checkCounting } from '../src/analysis/check/counting.js';
import type { CountingCheckerName } from '../src/analysis/history/counting-names.js';
import type { Json, Operation } from '../src/analysis/history/history.js';
import { numbers } from './mulberry.js';

const COUNT = Number(process.argv[2] ?? 1_000_000);
const CLIENTS = 20;

type Kind = 'set' | 'queue' | 'counter' | 'totals' | 'ids' | 'keys' | 'log';

interface Completion {
  readonly f: string;
  readonly input: Json;
  readonly output: Json;
}

/** An object that responds immediately. The given number of results per thousand are wrong. */
function objectOf(kind: Kind, wrongPerMille: number): (serial: number) => Completion {
  const random = numbers(3);
  const isWrong = () => random(1000) < wrongPerMille;
  const held: Json[] = [];
  let sum = 0;
  let last = -1;
  switch (kind) {
    case 'set':
    case 'log': {
      const f = kind === 'set' ? 'add' : 'write';
      // Each read returns the whole contents, so reads are kept rare.
      return (serial) => {
        if (serial % 50_000 === 49_999) {
          const output = wrongPerMille === 0 ? [...held] : held.filter(() => !isWrong());
          return { f: 'read', input: null, output };
        }
        held.push(serial);
        return { f, input: serial, output: serial };
      };
    }
    case 'queue':
      return (serial) => {
        if (held.length === 0 || (serial < COUNT / 2 && random(2) === 0) || serial < COUNT / 4) {
          held.push(serial);
          return { f: 'enqueue', input: serial, output: serial };
        }
        const output = isWrong() ? held.at(-1)! : held.pop()!;
        return { f: 'dequeue', input: null, output };
      };
    case 'counter':
      return () => {
        if (random(2) === 0) return { f: 'read', input: null, output: isWrong() ? sum + 1000 : sum };
        const amount = random(10);
        sum += amount;
        return { f: 'add', input: amount, output: amount };
      };
    case 'totals':
      return (serial) => {
        if (serial > COUNT / 2) return { f: 'read', input: null, output: isWrong() ? sum + 1 : sum };
        const amount = random(10) - 5;
        sum += amount;
        return { f: 'add', input: amount, output: amount };
      };
    case 'ids':
      return () => ({ f: 'generate', input: null, output: isWrong() ? last : ++last });
    case 'keys':
      return (serial) => {
        const group = Math.floor(serial / 8) * 4;
        if (serial % 2 === 0)
          return { f: 'write', input: [['w', group + ((serial % 8) >> 1), 1]], output: null };
        const seen = (place: number) => (isWrong() || place > (serial % 8) >> 1 ? null : 1);
        const output = [0, 1, 2, 3].map((place) => ['r', group + place, seen(place)]);
        return { f: 'read', input: null, output };
      };
  }
}

/** Generates overlapping clients. Each operation takes effect when it completes. */
function historyOf(kind: Kind, wrongPerMille: number): Operation[] {
  const random = numbers(5);
  const execute = objectOf(kind, wrongPerMille);
  const starts: (number | undefined)[] = Array.from({ length: CLIENTS }, () => undefined);
  const history: Operation[] = [];
  for (let position = 0; history.length < COUNT; position++) {
    const process = random(CLIENTS);
    const start = starts[process];
    starts[process] = start === undefined ? position : undefined;
    if (start === undefined) continue;
    const { f, input, output } = execute(history.length);
    const times = { start, end: position, invokedAt: start * 1000, completedAt: position * 1000 };
    const id = history.length;
    const result = { input: input ?? output, output, outcome: 'ok', final: true } as const;
    history.push({ id, process, f, key: undefined, ...result, ...times });
  }
  return history.sort((a, b) => a.start - b.start);
}

const KINDS: readonly [CountingCheckerName, Kind][] = [
  ['queue', 'queue'],
  ['total-queue', 'queue'],
  ['set', 'set'],
  ['set-full', 'set'],
  ['counter', 'counter'],
  ['pn-counter', 'totals'],
  ['unique-ids', 'ids'],
  ['long-fork', 'keys'],
  ['causal-reverse', 'log'],
];

const ONLY = process.argv[3];

for (const [name, kind] of KINDS.filter(([each]) => ONLY === undefined || each === ONLY))
  for (const wrong of [0, 10]) {
    const history = historyOf(kind, wrong);
    const began = performance.now();
    const { verdict } = checkCounting(history, name);
    const seconds = ((performance.now() - began) / 1000).toFixed(2);
    const label = wrong === 0 ? 'all right' : '1 % wrong';
    console.log(`${name.padEnd(15)} ${label.padEnd(10)} ${seconds.padStart(6)} s   ${verdict.toUpperCase()}`);
  }
