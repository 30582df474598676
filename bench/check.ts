/**
 * Time and memory to check linearizability and the session guarantees. Prints one line per history.
 *
 * Run with `npm run bench -- check`, which passes `--expose-gc` for accurate memory measurements.
 */
import { checkCausal } from '../src/analysis/check/causal.js';
import { checkLinearizable } from '../src/analysis/check/linearizability.js';
import { checkLostUpdates } from '../src/analysis/check/lost-updates.js';
import { kv } from '../src/analysis/check/objects/kv.js';
import { listAppend } from '../src/analysis/check/objects/list-append.js';
import { queue } from '../src/analysis/check/objects/queue.js';
import { casRegister, register } from '../src/analysis/check/objects/register.js';
import { set } from '../src/analysis/check/objects/set.js';
import type { Specification } from '../src/analysis/check/objects/specification.js';
import { checkSequential } from '../src/analysis/check/sequential.js';
import { checkSessionGuarantee } from '../src/analysis/check/session-guarantees.js';
import { measureStaleness } from '../src/analysis/check/staleness.js';
import { GUARANTEE_NAMES } from '../src/analysis/history/guarantee-names.js';
import {
  type Atom,
  generate,
  kvAtom,
  listAtom,
  queueAtom,
  registerAtom,
  type Shape,
  setAtom,
} from './histories.js';

function row<S>(name: string, model: Specification<S>, atom: () => Atom, shape: Partial<Shape>): void {
  const full = { clients: 50, operations: 20_000, infoPercent: 0, keys: 1, staleRead: false, ...shape };
  const operations = generate(full, atom);
  globalThis.gc?.();
  const before = process.memoryUsage().heapUsed;
  const start = process.hrtime.bigint();
  const result = checkLinearizable(operations, model);
  const seconds = Number(process.hrtime.bigint() - start) / 1e9;
  const megabytes = (process.memoryUsage().heapUsed - before) / 1e6;
  const cells = [
    name.padEnd(44),
    String(operations.length).padStart(9),
    result.verdict.toUpperCase().padStart(12),
    seconds.toFixed(2).padStart(7),
    Math.round(operations.length / seconds / 1000)
      .toString()
      .padStart(7),
    result.steps.toString().padStart(10),
    megabytes.toFixed(0).padStart(6),
    (result.reason ?? '').slice(0, 90),
  ];
  console.log(cells.join('  '));
}

console.log(`${'history'.padEnd(44)}  operations       verdict        s  1000/s       steps  heap MB`);
const one = { clients: 1, operations: 1_000_000 };
row('sequential register', register(), registerAtom(5, false), one);
row('sequential cas-register', casRegister(), registerAtom(5, true), one);
row('register, 2 clients', register(), registerAtom(5, false), { clients: 2, operations: 200_000 });
row('register, 5 values', register(), registerAtom(5, false), { operations: 50_000 });
row('register, distinct values', register(), registerAtom('distinct', false), { operations: 50_000 });
row('register, 5 values, 10% info', register(), registerAtom(5, false), { infoPercent: 10 });
row('register, distinct values, 10% info', register(), registerAtom('distinct', false), { infoPercent: 10 });
row('register, distinct values, stale read', register(), registerAtom('distinct', false), {
  staleRead: true,
});
row('register, distinct, 10% info, stale read', register(), registerAtom('distinct', false), {
  infoPercent: 10,
  staleRead: true,
});
row('cas-register, 5 values', casRegister(), registerAtom(5, true), {});
row('cas-register, 5 values, 10% info', casRegister(), registerAtom(5, true), { infoPercent: 10 });
row('cas-register, 5 clients, 10% info', casRegister(), registerAtom(5, true), {
  clients: 5,
  infoPercent: 10,
});
row('kv, 10 keys', kv(), kvAtom, { keys: 10 });
row('kv, 10 keys, 10% info', kv(), kvAtom, { keys: 10, infoPercent: 10 });
row('kv, 10 keys, stale read', kv(), kvAtom, { keys: 10, staleRead: true });
row('kv, 1 key, 15 clients', kv(), kvAtom, { clients: 15, operations: 5_000 });
row('list-append', listAppend(), listAtom, { operations: 5_000 });
row('list-append, 10% info, stale read', listAppend(), listAtom, {
  operations: 5_000,
  infoPercent: 10,
  staleRead: true,
});
row('set', set(), setAtom, { operations: 5_000 });
row('set, 10% info, stale read', set(), setAtom, { operations: 5_000, infoPercent: 10, staleRead: true });
row('queue', queue(), queueAtom, {});
row('queue, 10 keys, 5% info', queue(), queueAtom, { keys: 10, infoPercent: 5 });
row('queue, 5% info, wrong order', queue(), queueAtom, { infoPercent: 5, swap: true });
row('queue, wrong order', queue(), queueAtom, { operations: 200_000, swap: true });

console.log(
  `\n${'guarantee, 1,000,000 operations, 50 sessions'.padEnd(48)}       verdict    checked        s`,
);
const shape = { clients: 50, operations: 1_000_000, infoPercent: 0, staleRead: false };
const sessions = [
  ['cas-register', '100 keys', generate({ ...shape, keys: 100 }, registerAtom('distinct', true))],
  ['list-append', '20,000 keys', generate({ ...shape, keys: 20_000 }, listAtom)],
] as const;
function evaluated(
  name: string,
  evaluate: () => { readonly verdict?: string; readonly checked: number },
): void {
  const start = process.hrtime.bigint();
  const { verdict = 'measured', checked: count } = evaluate();
  const seconds = Number(process.hrtime.bigint() - start) / 1e9;
  console.log(
    [
      name.padEnd(48),
      verdict.toUpperCase().padStart(12),
      String(count).padStart(10),
      seconds.toFixed(2).padStart(8),
    ].join('  '),
  );
}

for (const [object, keys, operations] of sessions) {
  for (const guarantee of GUARANTEE_NAMES)
    evaluated(`${guarantee}, ${object}, ${keys}`, () =>
      checkSessionGuarantee(operations, guarantee, { object }),
    );
  evaluated(`causal, ${object}, ${keys}`, () => checkCausal(operations, { object }));
  evaluated(`staleness, ${object}, ${keys}`, () => measureStaleness(operations, { object }));
  evaluated(`no-lost-updates, ${object}, ${keys}`, () => checkLostUpdates(operations, { object }));
  evaluated(`sequential, ${object}, ${keys}`, () => checkSequential(operations, { object }));
}
