/** `wait`: waits for something outside the scenario: a disk, a provider, another program. */
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { durationIn } from './shared-syntax.js';
import type { StepKeyword } from './step.js';

interface Wait {
  readonly kind: 'wait';
  readonly time: Distribution;
}

export const wait: StepKeyword<Wait> = {
  name: 'wait',
  about: 'Waits for the given time while holding the request’s thread. The `slow` fault lengthens the wait.',
  example: 'wait lognormal(p50=6ms, p99=40ms)',
  inside: false,
  read(phrase) {
    const time = durationIn(phrase);
    return time && { kind: 'wait', time };
  },
  print: ({ time }) => ({ args: printDistribution(time) }),
  compile({ time }, node) {
    const draw = node.draw(time);
    return ({ ctx }) => ctx.work('waits', draw());
  },
  withParts: (step, { time }) => ({ ...step, time: time(step.time) }),
};
