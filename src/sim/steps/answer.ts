/** `respond`: ends the operation early, with a negative answer or with success. */
import { fail, ok } from '../../language/expression.js';
import type { StepKeyword } from './step.js';

interface Answer {
  readonly kind: 'respond';
  /** Absent for `respond no`. */
  readonly ok?: true;
}

export const answer: StepKeyword<Answer> = {
  name: 'respond',
  about:
    'Ends the operation with a negative answer, such as sold out or not permitted. It counts as answered, and no earlier step may have changed anything. With respond ok, it ends with success: a consumer acknowledges its message.',
  example: 'respond no',
  inside: false,
  read: ({ text }) =>
    text((args) =>
      args === 'no' || args === 'ok'
        ? ok<Answer>({ kind: 'respond', ...(args === 'ok' && { ok: true }) })
        : fail({ offset: 0 }, 'respond no or respond ok', args || 'nothing'),
    ),
  mayEnd: () => true,
  print: (step) => ({ args: step.ok ? 'ok' : 'no' }),
  compile: (step) =>
    // biome-ignore lint/correctness/useYield: it takes no time
    function* (execution) {
      const { value, degraded } = execution;
      execution.answer = step.ok ? { ok: true, value, degraded } : { ok: false, status: 'no', error: 'no' };
    },
};
