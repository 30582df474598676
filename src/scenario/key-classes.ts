/** Reads and prints the key `keyClasses`. */
import { andThen, bind, quantityOf, wholeOf } from '../language/arguments.js';
import type { Entry, Node } from '../language/document.js';
import { fail, ok, parseExpression } from '../language/expression.js';
import type { KeyClass } from '../language/keys/classes.js';
import { KEYS_MAX } from '../language/keys/key-choice.js';
import type { Read } from '../language/problem.js';
import { notation, percentNotation } from '../language/quantity-format.js';
import { entriesOf, join, type ParseContext, quoted, received } from '../language/section.js';
import { NAME } from '../language/selectors/selector.js';
import { SHARE_TOLERANCE } from '../model/params.js';

const PATH = 'keyClasses';
export const CLASSES_MAX = 32;
const EXPECTED = 'a share above 0% such as 2%, the lowest keys such as top(1), or rest';
/** Words that have another meaning in `by class` or in expectations. */
const RESERVED = ['all', 'other', 'worst-key'];

/** After an error, the result still has every name, so that references to the classes cause no further errors. */
export function readKeyClasses(context: ParseContext, node: Node | undefined): readonly KeyClass[] {
  if (node === undefined) return [];
  const entries = entriesOf(context, node, PATH, 'classes by name, such as { slow: 5%, healthy: rest }');
  const read = entries.map((entry) => readClass(context, entry));
  const classes = read.filter((each) => each !== undefined);
  const problem = classes.length === entries.length && classes.length > 0 ? problemOf(classes) : undefined;
  if (problem !== undefined) context.report(node, PATH, problem);
  const isValid = problem === undefined && classes.length === entries.length;
  if (isValid) return classes;
  return entries.map(({ key: name }, i) =>
    i === 0 ? { name, kind: 'rest' } : { name, kind: 'top', count: 1 },
  );
}

function readClass(context: ParseContext, { key: name, keyOffset, value }: Entry): KeyClass | undefined {
  const path = join(PATH, name);
  if (!NAME.test(name) || RESERVED.includes(name))
    context.reportAt(keyOffset, path, {
      expected: `a name other than ${RESERVED.join(', ')} that starts with a letter and has only letters, digits, - and _`,
      received: quoted(name),
      hint: undefined,
    });
  const read = parseClass(name, value.kind === 'scalar' ? value.text : '');
  if (read.ok) return read.value;
  context.report(value, path, { expected: EXPECTED, received: received(value), hint: read.problem.hint });
  return undefined;
}

function parseClass(name: string, text: string): Read<KeyClass> {
  if (text === 'rest') return ok({ name, kind: 'rest' });
  return andThen(parseExpression(text), (expression): Read<KeyClass> => {
    if (expression.kind === 'call' && expression.name === 'top')
      return andThen(bind(expression, ['count'], 1, 'top(1)'), (given) =>
        andThen(wholeOf(given.get('count')!, 'a number of keys', 1, KEYS_MAX), (count) =>
          ok({ name, kind: 'top', count }),
        ),
      );
    return andThen(quantityOf(expression, 'ratio'), (share) =>
      share > 0 ? ok({ name, kind: 'share', share }) : fail(expression, EXPECTED, text),
    );
  });
}

function problemOf(classes: readonly KeyClass[]) {
  const rests = classes.filter(({ kind }) => kind === 'rest').map(({ name }) => name);
  const sum = classes.reduce((total, each) => total + (each.kind === 'share' ? each.share : 0), 0);
  const percent = percentNotation(sum);
  if (classes.length > CLASSES_MAX)
    return { expected: `at most ${CLASSES_MAX} classes`, received: String(classes.length), hint: undefined };
  if (rests.length > 1)
    return { expected: 'at most one class that is rest', received: rests.join(', '), hint: undefined };
  if (rests.length === 1 && sum > 1 - SHARE_TOLERANCE)
    return { expected: `shares that leave keys for ${rests[0]}`, received: percent, hint: undefined };
  if (rests.length === 1 || Math.abs(sum - 1) <= SHARE_TOLERANCE) return undefined;
  const hint = sum < 1 ? 'add a class for the remaining keys, such as normal: rest' : undefined;
  return { expected: 'shares that add up to 100%', received: percent, hint };
}

export const printKeyClasses = (classes: readonly KeyClass[]) =>
  Object.fromEntries(
    classes.map((each) => [
      each.name,
      each.kind === 'top'
        ? `top(${each.count})`
        : each.kind === 'rest'
          ? 'rest'
          : notation('ratio', each.share),
    ]),
  );
