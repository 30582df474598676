/** The workloads whose operations are single requests, and that need no recovery before their check. */
import { isList, sameJson } from '../../../analysis/check/objects/value.js';
import type { Json } from '../../../kernel/json.js';
import { DEFINITE_ERRORS } from '../../../model/maelstrom.js';
import { TXN } from '../../../model/transaction.js';
import { ANY, type Form, LIST } from './bodies.js';
import { between, type Workload } from './workload.js';

/** Each test has a few keys that are much more popular than the others, as in Elle. */
export const skewedKeys = (count = 10): string => `zipf(${count}, 1.5)`;

export const echo: Workload = {
  operations: [{ f: 'echo', weight: 1 }],
  check: 'echo',
  start: ({ uniform }) => ({
    adapt: ({ f }) => ({ f, value: `Please echo ${between(uniform, 0, 127)}` }),
    *perform({ value = null }) {
      const reply = yield { type: 'echo', body: { echo: value }, reply: { echo: ANY } };
      return { echo: reply.echo! };
    },
  }),
};

export const uniqueIds: Workload = {
  operations: [{ f: 'generate', weight: 1 }],
  check: 'unique-ids',
  start: () => ({
    *perform() {
      return (yield { type: 'generate', body: {}, reply: { id: ANY } }).id!;
    },
  }),
};

const { keyDoesNotExist, preconditionFailed } = DEFINITE_ERRORS;

/** Maelstrom writes the values 0 to 4. */
const SMALL_MAX = 4;

/**
 * Odd keys get Maelstrom's few values, which show flaws with repeated values and with 0. Even keys get unique values, so
 * that more stale reads show. Maelstrom ignores a read of a missing key, which here returns `null`.
 */
export const linKv: Workload = {
  operations: [
    { f: 'read', weight: 0.5 },
    { f: 'write', weight: 0.17 },
    { f: 'cas', weight: 0.33 },
  ],
  keys: 'scan(1000000, each=20)',
  isKeyed: true,
  check: 'linearizable',
  start: ({ uniform }) => ({
    adapt(drawn) {
      if (drawn.f === 'read') return drawn;
      // A program may expect integers. No unique value is 0.
      const own = (value: Json = null) =>
        Number(drawn.key) % 2 === 1 ? between(uniform, 0, SMALL_MAX) : (value ?? 0);
      return {
        ...drawn,
        value: isList(drawn.value) ? drawn.value.map((each) => own(each)) : own(drawn.value),
      };
    },
    *perform({ f: type, key = 0, value = null }) {
      if (type === 'read') {
        const answers = { [keyDoesNotExist]: { value: null } };
        return (yield { type, body: { key }, reply: { value: ANY }, answers }).value!;
      }
      if (type === 'write') yield { type, body: { key, value }, reply: {} };
      else {
        const [from = null, to = null] = isList(value) ? value : [];
        const answers = { [keyDoesNotExist]: 'no', [preconditionFailed]: 'no' } as const;
        yield { type, body: { key, from, to }, reply: {}, answers };
      }
      return null;
    },
  }),
};

const transactional = (transaction: 'list-append' | 'registers', read: Form): Workload => ({
  operations: [{ f: TXN, weight: 1 }],
  keys: skewedKeys(),
  transaction,
  check: 'strict-serializable',
  start: () => ({
    *perform({ value = [] }) {
      const txn = completed(value as readonly (readonly Json[])[], read);
      return (yield { type: TXN, body: { txn: value }, reply: { txn } }).txn!;
    },
  }),
});

const completed = (sent: readonly (readonly Json[])[], read: Form): Form => ({
  name: `the same micro-operations, with ${read.name} for each read`,
  has: (steps) =>
    isList(steps) &&
    steps.length === sent.length &&
    steps.every((step, i) =>
      sent[i]![0] === 'r'
        ? isList(step) && step.length === 3 && sameJson(step.with(2, null), sent[i]!) && read.has(step[2]!)
        : sameJson(step, sent[i]!),
    ),
});

export const txnListAppend = transactional('list-append', LIST);
export const txnRwRegister = transactional('registers', ANY);
