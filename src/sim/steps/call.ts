/** `call`: calls another node group with the policy from `calls`, and waits for the response. */
import { demand } from '../../model/demand.js';
import { printCallee, readCallee } from './callee.js';
import type { Callee, StepKeyword } from './step.js';

interface CallStep extends Callee {
  readonly kind: 'call';
}

export const call: StepKeyword<CallStep> = {
  name: 'call',
  about:
    'Calls a node group with a request or a query. The call has the same operation as the incoming request, unless you name one as in `call payments.charge`. The key and value of the request are forwarded. If the request has no value, the result of the previous call is sent. A `cas` that is forwarded as a `write` sends only its new value. An unsuccessful call ends the operation, unless the next step is an `if`.',
  example: 'call payments',
  inside: false,
  read({ text, groups }) {
    const callee = text((args) => readCallee(args, groups));
    return callee && { kind: 'call', ...callee };
  },
  callee: (step) => step,
  print: (step) => ({ args: printCallee(step) }),
  demand: ({ group, f }, { operation }) => demand.call(group, { operation: f ?? operation }),
  compile({ group, f }, node) {
    const members = node.members(group);
    return (execution) => execution.call(members, f);
  },
  withParts: (step, { group }) => ({ ...step, group: group(step.group) }),
};
