/** `wait`: waits for something outside the scenario: a disk, a provider, another program. */
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { durationIn } from './shared-syntax.js';
import type { StepKeyword } from './step.js';
import { workAt } from './work.js';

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
  compile: ({ time }, node) => workAt('waits', node.draw(time)),
  withParts: (step, { time }) => ({ ...step, time: time(step.time) }),
};
