/** `repeat`: runs the same steps several times. */

import { wholeOf } from '../../language/arguments.js';
import { fail, parseExpression } from '../../language/expression.js';
import { demand } from '../../model/demand.js';
import type { Step, StepKeyword } from './step.js';

interface Repeat {
  readonly kind: 'repeat';
  readonly times: number;
  readonly steps: readonly Step[];
}

const EXAMPLE = 'repeat 3: [ call database ]';

export const repeat: StepKeyword<Repeat> = {
  name: 'repeat',
  about: 'Runs the nested steps the given number of times in a row.',
  example: EXAMPLE,
  inside: true,
  read({ text, inside, path, steps }) {
    const times = text((args) => {
      const read = parseExpression(args);
      return read.ok
        ? wholeOf(read.value, 'a number of repetitions', 1, 1_000_000)
        : fail({ offset: 0 }, EXAMPLE, args);
    });
    const read = steps(inside, path);
    return times === undefined || read === undefined ? undefined : { kind: 'repeat', times, steps: read };
  },
  contains: ({ steps, times }) => ({ how: 'again', ways: [steps], times }),
  print: ({ times, steps }, inner) => ({ args: String(times), inside: inner(steps) }),
  demand: ({ times, steps }, at) => demand.times(times, at.of(steps)),
  compile({ times, steps }, node) {
    const counter = node.counter();
    // A failure ends the repetition.
    const go = node.inOrder(steps, (execution) => !execution.open && execution.count(counter) < times);
    return (execution) => {
      execution.resetCount(counter);
      return go(execution);
    };
  },
  withParts: (step, other) => ({ ...step, steps: other.steps(step.steps) }),
};
