/** A counter. `add` adds an amount, `inc` and `dec` change it by 1 or a given amount, and `read` returns the sum. */
import { type Call, ILLEGAL, type Specification } from './specification.js';
import { showJson } from './value.js';

/** Creates the specification of a counter, which starts at 0 by default. */
export function counter(): Specification<number> {
  return {
    name: 'counter',
    functions: ['add', 'inc', 'dec', 'read'],
    initial: (option) => (option === undefined || typeof option === 'number' ? (option ?? 0) : ILLEGAL),
    step(sum, call) {
      if (call.f !== 'read') return sum + amountOf(call);
      return call.outcome !== 'ok' || call.output === sum ? sum : ILLEGAL;
    },
    key: (sum) => sum,
    describeState: String,
    describeCall: (call) => {
      if (call.f === 'read') return call.outcome === 'ok' ? `read ${showJson(call.output)}` : 'read';
      return `add ${amountOf(call)}`;
    },
    malformed: (call) => (Number.isFinite(amountOf(call)) ? undefined : 'a number to add'),
    isRead: (call) => call.f === 'read',
  };
}

/** The amount that a call adds, negative for `dec`; `NaN` if it is not a number. */
export function amountOf({ f, input }: Pick<Call, 'f' | 'input'>): number {
  if (f === 'read') return 0;
  const amount = input ?? (f === 'add' ? Number.NaN : 1);
  if (typeof amount !== 'number') return Number.NaN;
  return f === 'dec' ? -amount : amount;
}
