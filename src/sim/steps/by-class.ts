/** The step `by class` takes the branch for the class of the request's key. */

import { entriesIn } from '../../language/document.js';
import { fail, ok } from '../../language/expression.js';
import { unknownKeyClass } from '../../language/keys/classes.js';
import { join, received } from '../../language/section.js';
import { demand } from '../../model/demand.js';
import type { Step, StepKeyword } from './step.js';

interface ByClass {
  readonly kind: 'by class';
  readonly ways: readonly { readonly name: string; readonly steps: readonly Step[] }[];
}

const EXAMPLE = 'by class: { slow: [ wait 2s ], other: [ wait 50ms ] }';
const OTHER = 'other';

export const byClass: StepKeyword<ByClass> = {
  name: 'by class',
  about:
    'Takes the branch for the class of the request’s key, as declared under keyClasses. The branch named other is taken for all remaining classes, and for requests without a key. If there is no such branch, those requests skip the step.',
  example: EXAMPLE,
  inside: true,
  read({ text, inside, path, context, steps }) {
    const alone = text((args) => (args === '' ? ok(true) : fail({ offset: 0 }, EXAMPLE, args)));
    const entries = entriesIn(inside);
    if (entries.length === 0)
      context.report(inside, path, { expected: EXAMPLE, received: received(inside), hint: undefined });
    const ways = entries.flatMap(({ key: name, keyOffset, value }) => {
      const problem = name === OTHER ? undefined : unknownKeyClass(context.keyClasses, name);
      if (problem !== undefined) context.reportAt(keyOffset, join(path, name), problem);
      const inner = steps(value, join(path, name));
      return problem === undefined && inner !== undefined ? [{ name, steps: inner }] : [];
    });
    const isValid = alone !== undefined && entries.length > 0 && ways.length === entries.length;
    return isValid ? { kind: 'by class', ways } : undefined;
  },
  contains({ ways }) {
    const listed = ways.map(({ steps }) => steps);
    return { how: 'one of', ways: ways.some(({ name }) => name === OTHER) ? listed : [...listed, []] };
  },
  print: ({ ways }, inner) => ({
    inside: Object.fromEntries(ways.map(({ name, steps }) => [name, inner(steps)])),
  }),
  demand({ ways }, { keys: { classes }, of }) {
    const listed = ways.reduce((sum, { name }) => sum + (name === OTHER ? 0 : (classes[name] ?? 0)), 0);
    return demand.oneOf(
      ways.map(({ name, steps }) => [name === OTHER ? 1 - listed : (classes[name] ?? 0), of(steps)]),
    );
  },
  compile({ ways }, node) {
    const branches = new Map(ways.map(({ name, steps }) => [name, node.inOrder(steps)]));
    const other = branches.get(OTHER);
    return (execution) =>
      (branches.get(execution.ctx.keyClass(execution.request.key) ?? OTHER) ?? other)?.(execution);
  },
  withParts: ({ kind, ways }, other) => ({
    kind,
    ways: ways.map(({ name, steps }) => ({ name, steps: other.steps(steps) })),
  }),
};
