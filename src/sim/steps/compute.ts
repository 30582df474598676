/** `compute`: occupies one of the node's cores. */
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { durationIn } from './shared-syntax.js';
import type { StepKeyword } from './step.js';

interface Compute {
  readonly kind: 'compute';
  readonly time: Distribution;
}

export const compute: StepKeyword<Compute> = {
  name: 'compute',
  about:
    'Uses one of the node’s cores for the given time. If all cores are busy, the step first waits for one.',
  example: 'compute 3ms',
  inside: false,
  read(phrase) {
    const time = durationIn(phrase);
    return time && { kind: 'compute', time };
  },
  print: ({ time }) => ({ args: printDistribution(time) }),
  compile({ time }, node) {
    const draw = node.draw(time);
    return ({ ctx }) => ctx.work('cores', draw());
  },
  withParts: (step, { time }) => ({ ...step, time: time(step.time) }),
};
