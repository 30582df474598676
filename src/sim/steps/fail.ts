/** `fail`: the service itself fails, always or for a share of attempts. */

import { ok } from '../../language/expression.js';
import { parseShare, printShare, type Share } from '../../language/sample.js';
import { demand } from '../../model/demand.js';
import type { StepKeyword } from './step.js';

interface Fail extends Share {
  readonly kind: 'fail';
}

export const fails: StepKeyword<Fail> = {
  name: 'fail',
  about:
    'Fails the operation, either always or for the given percentage of attempts (the error rate). Each attempt is decided independently, so a retry may succeed. A measured percentage can state its sample size: fail 2.1% of 366. To fail requests for a limited time, use a fault: { at: 30s, for: 60s, fail: payments, share: 20% }.',
  example: 'fail 1%',
  inside: false,
  read({ text }) {
    const share = text<Share>((args) => (args === '' ? ok({ share: 1 }) : parseShare(args)));
    return share === undefined ? undefined : { kind: 'fail', ...share };
  },
  mayEnd: ({ share }) => share > 0,
  print: (step) => (step.share === 1 && step.samples === undefined ? {} : { args: printShare(step) }),
  demand: ({ share }) => [
    demand.ignores('the errors of the step fail'),
    demand.oneOf([[share, demand.fail]]),
  ],
  compile({ share }, node) {
    const failures = share === 1 ? undefined : node.failures(share);
    return (execution) => {
      if (failures === undefined || failures.hits(node.uniform(), execution.request))
        execution.response = { ok: false, status: 'failed', error: 'internal error' };
      return undefined;
    };
  },
};
