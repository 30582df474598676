/** Syntax that several steps share. */
import { type Distribution, parseDistribution } from '../../language/distributions/index.js';
import { fail, ok } from '../../language/expression.js';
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
