/**
 * Reports operations that an object type does not support, or whose values are invalid for it. Each kind of problem is
 * reported once, with a suggestion for the right object type.
 */
import { formatCount } from '../../format.js';
import type { Json, Operation } from '../../history/history.js';
import { isObjectName, OBJECT_NAMES } from '../../history/object-names.js';
import type { HistoryProblem } from '../../history/problem.js';
import { specificationOf } from '../objects/index.js';
import type { Specification } from '../objects/specification.js';
import { isList, sameJson, showJson } from '../objects/value.js';

export function misfits(spec: Specification, operations: readonly Operation[]): HistoryProblem[] {
  const unsupported = operations.filter(({ f }) => !spec.functions.includes(f));
  const [firstUnsupported] = unsupported;
  if (firstUnsupported !== undefined) {
    const names = [...new Set(unsupported.map(({ f }) => f))].join(', ');
    const count = unsupported.length === 1 ? '' : ` (${formatCount(unsupported.length)} times)`;
    const [fitting, ...others] = fittingModels(operations);
    const or = others.length === 0 ? '' : ` (or ${others.join(', ')})`;
    return [
      {
        index: firstUnsupported.start,
        expected: `operations of ${spec.name}: ${spec.functions.join(', ')}`,
        received: `${names}${count}`,
        hint:
          fitting === undefined
            ? 'no model supports all of these operations'
            : `the history looks like --object ${fitting}${or}`,
      },
    ];
  }
  return oneOfEach([
    ...malformed(operations, (each) => spec.malformed?.(each), 'model'),
    ...(isObjectName(spec.name) ? operations.flatMap(refusalAsSuccess) : []),
  ]);
}

/** A client library answers a refused attempt with `false`, but `ok` says that the operation took effect. */
function refusalAsSuccess({ f, output, start }: Operation): HistoryProblem[] {
  if (output !== false || !['cas', 'acquire', 'release'].includes(f)) return [];
  const hint = 'ok means that it took effect';
  return [
    {
      index: start,
      expected: `a refused ${f} to have the type fail`,
      received: 'ok with the value false',
      hint,
    },
  ];
}

/** Reports operations whose values are invalid for a model or a checker. */
export const malformed = (
  operations: readonly Operation[],
  expectedFormOf: (operation: Operation) => string | undefined,
  subject: 'model' | 'checker',
): HistoryProblem[] =>
  operations.flatMap((operation): HistoryProblem[] => {
    const wanted = expectedFormOf(operation);
    if (wanted === undefined) return [];
    const { f, start, input, output } = operation;
    const value = output ?? input;
    const isEchoed = input === null || sameJson(input, value);
    const received = isEchoed ? showJson(value) : `${showJson(input)} with the result ${showJson(output)}`;
    const hint =
      typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value)
        ? 'write numbers without quotes'
        : `use --keyed if the values are [key, value] pairs, or choose another ${subject}`;
    return [{ index: start, expected: `${f} to have ${wanted}`, received, hint }];
  });

/** Keeps only the first of several problems with the same `expected` text, and adds their count to it. */
export function oneOfEach(problems: readonly HistoryProblem[]): HistoryProblem[] {
  const first = new Map<string, { readonly problem: HistoryProblem; others: number }>();
  for (const problem of problems) {
    const known = first.get(problem.expected);
    if (known === undefined) first.set(problem.expected, { problem, others: 0 });
    else known.others++;
  }
  return [...first.values()].map(({ problem, others }) =>
    others === 0
      ? problem
      : { ...problem, received: `${problem.received}, and ${formatCount(others, 'event')} like it` },
  );
}

/** Object types for which all operations of the history are valid. */
function fittingModels(operations: readonly Operation[]): readonly string[] {
  if (operations.every(({ f }) => f === 'txn')) return [modelOfTransactions(operations)];
  return OBJECT_NAMES.filter((name) => {
    const { functions, malformed } = specificationOf(name);
    return operations.every((each) => functions.includes(each.f) && malformed?.(each) === undefined);
  });
}

/** Infers the type of transactions from the names of their operations or, if they only read, from the values. */
function modelOfTransactions(operations: readonly Pick<Operation, 'input' | 'output'>[]): string {
  for (const { input, output } of operations) {
    for (const value of [output, input]) {
      for (const step of isList(value) ? value : []) {
        const [f, , seen] = isList(step) ? step : ([] as readonly Json[]);
        if (f === 'append' || (f === 'r' && isList(seen))) return 'list-append';
        if (f === 'w') return 'rw-register';
        if (f === 'read' || f === 'write') return 'multi-register';
      }
    }
  }
  return 'rw-register';
}
