/** The callee of a step: `payments`, or `payments.charge` with an operation. */
import { fail, ok } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { NAME } from '../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { declarationHint, type Groups, namesOf } from '../declared-groups.js';
import type { Callee } from './step.js';

export function readCallee(args: string, groups: Groups): Read<Callee> {
  const dot = args.indexOf('.');
  const group = dot < 0 ? args : args.slice(0, dot);
  const f = dot < 0 ? undefined : args.slice(dot + 1);
  if (groups.get(group)?.kind !== 'nodes') {
    const known = namesOf(groups, 'nodes');
    return fail({ offset: 0 }, `a node group: ${oneOf(known)}`, group || 'nothing', didYouMean(group, known));
  }
  if (f !== undefined && !NAME.test(f))
    return fail({ offset: dot + 1 }, `an operation, as in ${group}.write`, f === '' ? 'nothing' : f);
  const operations = groups.get(group)?.operations;
  if (f !== undefined && operations !== undefined && !operations.includes(f))
    return fail(
      { offset: dot + 1 },
      `an operation of ${group}: ${oneOf(operations)}`,
      f,
      didYouMean(f, operations) ?? declarationHint([f], operations),
    );
  return ok({ group, f });
}

export const printCallee = ({ group, f }: Callee): string => (f === undefined ? group : `${group}.${f}`);
