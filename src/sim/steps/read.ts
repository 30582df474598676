/** Parses the steps of a scenario file. */
import { entriesIn, type Node } from '../../language/document.js';
import { join, type ParseContext, received } from '../../language/section.js';
import { didYouMean } from '../../language/suggest.js';
import type { Groups } from '../declared-groups.js';
import { call } from './call.js';
import { compute } from './compute.js';
import { ifFailed } from './if.js';
import { type AnyStep, inOrderOf, keywordOf, STEPS } from './keywords.js';
import type { Phrase, Step } from './step.js';
import { wait } from './wait.js';

const EXPECTED = `a step such as ${[compute, wait, call, ifFailed].map(({ example }) => example).join(', ')} (see docs/reference/steps.md)`;

/** Parses a list of steps, or a single one; `undefined` after an error, which is reported. */
export function readSteps(
  context: ParseContext,
  node: Node,
  path: string,
  groups: Groups,
): readonly Step[] | undefined {
  if (node.kind !== 'list') {
    const step = readStep(context, node, path, groups);
    return step && [step];
  }
  const steps: Step[] = [];
  let sound = true;
  for (const [i, item] of node.items.entries()) {
    const step = readStep(context, item, join(path, i), groups);
    if (step !== undefined) steps.push(step);
    else sound = false;
    // Stop after a step with an unclosed bracket, because the following list items are the rest of that step.
    if (step === undefined && isCutOff(item)) break;
  }
  return sound ? steps : undefined;
}

/** Whether a bracket is left open: YAML splits list items at commas, also inside brackets. */
const isCutOff = (item: Node): boolean =>
  item.kind === 'scalar' && item.text.lastIndexOf('(') > item.text.lastIndexOf(')');

function readStep(context: ParseContext, node: Node, path: string, groups: Groups): Step | undefined {
  const wrong = (expected: string, hint?: string): undefined =>
    context.report(node, path, { expected, received: received(node), hint }) as undefined;
  if (node.kind === 'list') {
    const steps = readSteps(context, node, path, groups);
    return steps && inOrderOf(steps);
  }
  if (node.kind === 'map' && node.entries.length !== 1) return wrong('one step per list item');
  const [entry] = entriesIn(node);
  const written = entry?.key ?? (node.kind === 'scalar' ? node.text : '');
  const keywords = [...STEPS, ...((context.keywords.step ?? []) as readonly AnyStep[])];
  const keyword = keywords.findLast((each) => beginsWith(written, each));
  const begins: Node = {
    kind: 'scalar',
    value: written,
    text: written,
    exact: true,
    offset: entry?.keyOffset ?? node.offset,
  };
  if (keyword === undefined) {
    const hint = meant(written, keywords);
    context.report(begins, path, {
      expected: EXPECTED,
      received: written === '' ? 'nothing' : received(begins),
      hint,
      unknown: hint === undefined ? { kind: 'step', name: nameIn(written, keywords) } : undefined,
    });
    return undefined;
  }
  const { name, example } = keyword;
  if (keyword.inside && entry === undefined) return wrong(example, 'write the nested steps after a colon');
  if (!keyword.inside && entry !== undefined) return wrong(example, `write ${name} without a colon`);
  const args = written.slice(name.length).trimStart();
  const phrase: Phrase = {
    context,
    groups,
    args,
    inside: entry?.value ?? node,
    path: join(path, name),
    text(read) {
      const result = read(args);
      if (result.ok) return result.value;
      const { offset, hint, ...problem } = result.problem;
      const [, , unquoted] = /^(['"])(.+)\1$/.exec(args) ?? [];
      // The first argument may be meant as the second word of another step.
      const longer = args.includes(' ') && !name.includes(' ') ? nameIn(written, keywords) : name;
      context.report(begins, path, {
        ...problem,
        unknown: longer === name ? undefined : { kind: 'step', name: longer },
        hint: unquoted === undefined ? hint : `remove the quotes: ${name} ${unquoted}`,
        offset: offset + written.length - args.length,
      });
      return undefined;
    },
    steps: (inside, at) => readSteps(context, inside, at, groups),
    size: (steps) => sizeOf(steps, groups),
  };
  const data: Step | undefined = keyword.read(phrase);
  const step = data === undefined || STEPS.includes(keyword) ? data : { ...data, keyword };
  if (step !== undefined) context.remember(step, begins.offset, path);
  return step;
}

/** A keyword is followed by a space, or by a parenthesis if its arguments are written as in a function call. */
const beginsWith = (written: string, { name, example, hasOptionalArguments }: AnyStep): boolean =>
  written === name ||
  written.startsWith(`${name} `) ||
  (written.startsWith(`${name}(`) && (hasOptionalArguments ?? example.startsWith(`${name}(`)));

function sizeOf(steps: readonly Step[], groups: Groups): number | undefined {
  const sizes = steps.map((step) => {
    const { size } = keywordOf(step);
    return size === undefined ? 1 : size(step, groups);
  });
  return sizes.reduce((sum, each) => (sum === undefined || each === undefined ? undefined : sum + each), 0);
}

/** The words of a step that stand for its name: two if the first word begins a longer name, and otherwise one. */
function nameIn(written: string, keywords: readonly AnyStep[]): string {
  const words = written.split(/[ (]/);
  return words.slice(0, keywords.some(({ name }) => name.startsWith(`${words[0]} `)) ? 2 : 1).join(' ');
}

function meant(written: string, keywords: readonly AnyStep[]): string | undefined {
  const names = keywords.map(({ name }) => name);
  const [one = '', two = ''] = written.split(' ');
  return didYouMean(`${one} ${two}`, names) ?? didYouMean(one, names);
}
