/** `fail`: the service itself fails, always or for a share of attempts. */
import { ok } from '../../language/expression.js';
import { parseQuantity } from '../../language/quantity.js';
import { notation } from '../../language/quantity-format.js';
import type { StepKeyword } from './step.js';

interface Fail {
  readonly kind: 'fail';
  readonly share: number;
}

export const fails: StepKeyword<Fail> = {
  name: 'fail',
  about:
    'Fails the operation, either always or for the given percentage of attempts. Each attempt is decided independently, so a retry may succeed. To fail requests for a limited time, use a fault: { at: 30s, for: 60s, fail: payments, share: 20% }.',
  example: 'fail 1%',
  inside: false,
  read({ text }) {
    const share = text((args) => {
      if (args === '') return ok(1);
      const read = parseQuantity('ratio', args);
      return read.ok ? read : { ok: false, problem: { ...read.problem, offset: 0 } };
    });
    return share === undefined ? undefined : { kind: 'fail', share };
  },
  mayEnd: ({ share }) => share > 0,
  print: ({ share }) => (share === 1 ? {} : { args: notation('ratio', share) }),
  compile: ({ share }, node) =>
    // biome-ignore lint/correctness/useYield: it takes no time
    function* (execution) {
      if (share < 1 && node.uniform() >= share) return;
      execution.response = { ok: false, status: 'failed', error: 'internal error' };
    },
};
