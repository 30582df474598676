/** Syntax that several steps share. */

import { type Call, readArguments } from '../../language/arguments.js';
import { type Distribution, parseDistribution } from '../../language/distributions/index.js';
import { fail, ok, parseExpression } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import type { Settings, ValuesOf } from '../../language/setting.js';
import type { Phrase, Step } from './step.js';

/** Reads a duration. */
export const durationIn = ({ context, text }: Phrase): Distribution | undefined =>
  text((args) => parseDistribution(args, { ...context, of: 'duration' }));

/** Reads nested steps, where the keyword takes no arguments. */
export function stepsIn({ text, inside, path, steps }: Phrase, example: string): readonly Step[] | undefined {
  const alone = text((args) => (args === '' ? ok(true) : fail({ offset: 0 }, example, args)));
  const read = steps(inside, path);
  return alone === undefined ? undefined : read;
}

/** Reads arguments in parentheses. `example` is the keyword with such arguments, as in `batch(size=32)`. */
export function readStepArguments<const S extends Settings>(
  args: string,
  specs: S,
  example: string,
): Read<ValuesOf<S>> {
  if (!args.startsWith('(')) return fail({ offset: 0 }, example, args || 'nothing');
  const name = example.slice(0, example.indexOf('(')).split(' ').at(-1)!;
  const call = parseExpression(`${name}${args}`);
  if (call.ok && (call.value.kind !== 'call' || call.value.name !== name))
    return fail({ offset: 0 }, example, args);
  const read = call.ok ? readArguments(call.value as Call, specs, example) : call;
  if (read.ok) return read;
  return { ok: false, problem: { ...read.problem, offset: read.problem.offset - name.length } };
}
