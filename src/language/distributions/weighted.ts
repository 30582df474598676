/** Parses arguments that are each preceded by a weight, as in `90% X, 10% Y`. */
import { andThen, type Call, quantityOf, readEach } from '../arguments.js';
import { type Expression, fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import { notation, percentNotation } from '../quantity-format.js';

/** Tolerance for the sum of the weights, which must be 1. */
export const WEIGHT_TOLERANCE = 1e-9;
export const BRANCHES_MAX = 64;

/** Reads weighted arguments, and returns an error if the weights do not sum to 100 %. */
export function readWeighted<T>(
  call: Call,
  example: string,
  read: (value: Expression) => Read<T>,
): Read<readonly { readonly weight: number; readonly value: T }[]> {
  if (call.args.length > BRANCHES_MAX)
    return fail(call, `at most ${BRANCHES_MAX} branches`, String(call.args.length));
  const branches = readEach(call.args, ({ label, name, value, offset }) => {
    if (label === undefined || name !== undefined)
      return fail({ offset }, 'a weight such as 90% before each value', show(value), example);
    return andThen(quantityOf(label, 'ratio'), (weight) =>
      andThen(read(value), (of) => ok({ weight, value: of })),
    );
  });
  if (!branches.ok) return branches;
  const sum = branches.value.reduce((total, { weight }) => total + weight, 0);
  if (Math.abs(sum - 1) <= WEIGHT_TOLERANCE) return branches;
  return fail(call, 'weights that sum to 100%', percentNotation(sum));
}

export const printWeighted = <B extends { readonly weight: number }>(
  branches: readonly B[],
  print: (branch: B) => string,
): string => branches.map((branch) => `${notation('ratio', branch.weight)} ${print(branch)}`).join(', ');
