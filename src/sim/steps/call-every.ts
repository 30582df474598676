/** `call every`: calls all nodes of a group concurrently, as a search does with its shards (scatter and gather). */

import { fail } from '../../language/expression.js';
import { demand } from '../../model/demand.js';
import { printCallee, readCallee } from './callee.js';
import { concurrently } from './concurrently.js';
import type { RunStep } from './execution.js';
import type { Callee, OnNode, StepKeyword } from './step.js';

interface CallEvery extends Callee {
  readonly kind: 'call every';
}

export const callEvery: StepKeyword<CallEvery> = {
  name: 'call every',
  about:
    'Calls every node of the group concurrently, using the policy for that group, and waits for all of them. If any call fails, the step fails with the first failure. Retries and hedged requests go to the same node, because no other node has its data. Inside `parallel` or `first`, each node’s call counts as a separate step.',
  example: 'call every shards',
  inside: false,
  read({ text, groups }) {
    const callee = text((args) => {
      const read = readCallee(args, groups);
      if (!read.ok || groups.get(read.value.group)?.changesSize !== true) return read;
      const { group } = read.value;
      const hint = `${group} changes size, so its nodes are interchangeable and hold no shards; write call ${args}`;
      return fail({ offset: 0 }, 'a group of fixed size', group, hint);
    });
    return callee && { kind: 'call every', ...callee };
  },
  callee: (step) => step,
  callsEveryNode: true,
  print: (step) => ({ args: printCallee(step) }),
  demand: ({ group, f }, { operation }) => demand.call(group, { operation: f ?? operation, to: 'every' }),
  branches,
  size: ({ group }, groups) => groups.get(group)?.count,
  withParts: (step, { group }) => ({ ...step, group: group(step.group) }),
  compile: (step, node) => concurrently(branches(step, node), undefined),
};

function branches({ group, f }: CallEvery, node: OnNode): readonly RunStep[] {
  return node.members(group).map((member) => (execution) => execution.call(member, f));
}
