/** The consumer steps `if redelivered` and `if first delivery`, which test the broker's redelivery flag. */

import { demand } from '../../../src/model/index.js';
import type { Step, StepKeyword } from '../../../src/plugin.js';
import { stepsIn } from '../../../src/plugin-private.js';
import { delivery } from '../contract.js';

function keyword<K extends string>(
  name: K,
  about: string,
  redelivered: boolean,
): StepKeyword<{ readonly kind: K; readonly steps: readonly Step[] }> {
  const example = `${name}: [ fail ]`;
  return {
    name,
    about,
    example,
    inside: true,
    read(phrase) {
      const steps = stepsIn(phrase, example);
      return steps && { kind: name, steps };
    },
    contains: ({ steps }) => ({ how: 'one of', ways: [steps, []] }),
    print: ({ steps }, inner) => ({ inside: inner(steps) }),
    demand: ({ steps }, at) =>
      redelivered ? demand.ignores('the steps under if redelivered') : at.of(steps),
    compile({ steps }, node) {
      const go = node.inOrder(steps);
      return (execution) =>
        delivery.of(execution.request)?.redelivered === redelivered ? go(execution) : undefined;
    },
    withParts: (step, other) => ({ ...step, steps: other.steps(step.steps) }),
  };
}

export const ifRedelivered = keyword(
  'if redelivered',
  'Runs the nested steps only if the broker has flagged the message as redelivered.',
  true,
);
export const ifFirstDelivery = keyword(
  'if first delivery',
  'Runs the nested steps only if the message is not flagged as redelivered.',
  false,
);
