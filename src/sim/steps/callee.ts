/** The callee of a step: `payments`, or `payments.charge` with an operation. */
import { fail, ok } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { NAME } from '../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { READS, type RequestSpec } from '../../model/message.js';
import type { Callee as Nodes } from '../../model/policy.js';
import type { Process } from '../../model/process.js';
import { type Groups, namesOf } from '../declared-groups.js';
import { KNOWN_NULL, recordResult } from './execution.js';
import type { Callee, Execution } from './step.js';

export function readCallee(args: string, groups: Groups): Read<Callee> {
  const dot = args.indexOf('.');
  const group = dot < 0 ? args : args.slice(0, dot);
  const f = dot < 0 ? undefined : args.slice(dot + 1);
  const known = namesOf(groups, 'nodes');
  if (!known.includes(group))
    return fail({ offset: 0 }, `a node group: ${oneOf(known)}`, group || 'nothing', didYouMean(group, known));
  if (f !== undefined && !NAME.test(f))
    return fail({ offset: dot + 1 }, `an operation, as in ${group}.write`, f === '' ? 'nothing' : f);
  const operations = groups.get(group)?.operations;
  if (f !== undefined && operations !== undefined && !operations.includes(f))
    return fail(
      { offset: dot + 1 },
      `an operation of ${group}: ${oneOf(operations)}`,
      f,
      didYouMean(f, operations),
    );
  return ok({ group, f });
}

export const printCallee = ({ group, f }: Callee): string => (f === undefined ? group : `${group}.${f}`);

/** Calls one of these nodes, and records the result. */
export function* callFor(execution: Execution, nodes: Nodes, f: string | undefined): Process {
  const { request, caller, changed } = execution;
  const spec: RequestSpec = { f: f ?? request.f, key: request.key, value: request.value ?? execution.value };
  const reads = READS.includes(spec.f);
  // Assume a change before making the call, because this step may be cancelled while it waits.
  if (!reads) execution.changed = true;
  const result = yield* caller.call(nodes, spec);
  if (!result.ok && result.status !== 'unknown') execution.changed = changed;
  recordResult(execution, !result.ok && result.code === 'known-null' ? KNOWN_NULL : result, reads);
}
