/** `parallel`: runs several steps concurrently, and waits for all or for the first few that succeed. */

import { wholeOf } from '../../language/arguments.js';
import { fail, ok, parseExpression } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { parseQuantity } from '../../language/quantity.js';
import { notation } from '../../language/quantity-format.js';
import { demand } from '../../model/demand.js';
import { SHARE_TOLERANCE } from '../../model/params.js';
import { concurrently } from './concurrently.js';
import { readStepArguments } from './shared-syntax.js';
import type { NestedSteps, Step, StepKeyword } from './step.js';

interface Parallel {
  readonly kind: 'parallel';
  /** The most steps that run at a time. A step without a limit lacks the field. */
  readonly limit?: number;
  readonly steps: readonly Step[];
}

interface First {
  readonly kind: 'first';
  readonly need: Need;
  readonly steps: readonly Step[];
}

/** How many steps must succeed: a number, or a share of them. */
type Need = { readonly steps: number } | { readonly share: number };

const LIMITED = 'parallel(limit=3)';
const ARGUMENTS = { limit: { kind: 'count', min: 1, unlimited: true } } as const;

export const parallel: StepKeyword<Parallel> = {
  name: 'parallel',
  about:
    'Executes these steps in parallel and waits for all. A nested list runs as a sequence. If any step fails, this step fails with the first failure. With a concurrency limit, as in `parallel(limit=3): [ … ]`, each request has a worker pool of that size: the steps begin in order, each as soon as a worker is free, also after another has failed.',
  example: 'parallel: [ call stock, call prices ]',
  inside: true,
  hasOptionalArguments: true,
  read({ text, inside, path, steps: readSteps, context }) {
    const stated = text((args) =>
      args === '' ? ok({ limit: Infinity }) : readStepArguments(args, ARGUMENTS, LIMITED),
    );
    const steps = readSteps(inside, path);
    if (stated === undefined || steps === undefined) return undefined;
    if (steps.length > 0) return { kind: 'parallel', steps, ...(stated.limit < Infinity && stated) };
    context.report(inside, path, {
      expected: 'at least one step',
      received: 'an empty list',
      hint: `write ${parallel.example}`,
    });
    return undefined;
  },
  contains: concurrentIn,
  print: ({ steps, limit }, inner) => ({ ...(limit && { args: `(limit=${limit})` }), inside: inner(steps) }),
  demand: ({ steps, limit }, at) =>
    demand.together(
      steps.map((step) => at.of([step])),
      undefined,
      limit,
    ),
  compile: ({ steps, limit }, node) => concurrently(node.branches(steps), undefined, limit),
  withParts: (step, other) => ({ ...step, steps: other.steps(step.steps) }),
  simpler({ kind, steps, limit }) {
    if (limit === undefined) return [];
    const fewer = steps.length > 1 ? steps.map((_, i) => steps.toSpliced(i, 1)) : [];
    return [{ kind, steps }, ...fewer.map((rest) => ({ kind, steps: rest, limit }))];
  },
};

export const first: StepKeyword<First> = {
  name: 'first',
  about:
    'Executes these steps in parallel and continues when the given number or percentage of them has succeeded, as in `first 95% of: [ call every shards ]`. The remaining steps are abandoned, but the nodes that they called keep working. The response does not count as degraded.',
  example: 'first 2 of: [ call a, call b, call c ]',
  inside: true,
  read({ text, inside, path, steps, size, context }) {
    const need = text(readNeed);
    const read = steps(inside, path);
    if (need === undefined || read === undefined) return undefined;
    const all = size(read);
    if ('share' in need || all === undefined || need.steps <= all)
      return { kind: 'first', need, steps: read };
    const expected = `at least ${need.steps} steps, because ${need.steps} must succeed`;
    context.report(inside, path, { expected, received: String(all), hint: undefined });
    return undefined;
  },
  contains: concurrentIn,
  print: ({ need, steps }, inner) => ({
    args: `${'share' in need ? notation('ratio', need.share) : need.steps} of`,
    inside: inner(steps),
  }),
  demand: ({ need, steps }, at) =>
    demand.together(
      steps.map((step) => at.of([step])),
      'steps' in need ? need.steps : need.share < 1 ? need.share : undefined,
    ),
  compile({ need, steps }, node) {
    const branches = node.branches(steps);
    return concurrently(branches, countOf(need, branches.length));
  },
  withParts({ kind, need, steps }, other) {
    const inside = other.steps(steps);
    if ('share' in need) return { kind, need, steps: inside };
    return { kind, need: { steps: Math.min(need.steps, Math.max(1, inside.length)) }, steps: inside };
  },
};

function concurrentIn({ steps, limit }: Omit<Parallel, 'kind'>): NestedSteps {
  return { how: 'at once', ways: steps.map((step) => [step]), limit };
}

const countOf = (need: Need, all: number): number =>
  'share' in need ? Math.ceil(need.share * all - SHARE_TOLERANCE) : need.steps;

function readNeed(args: string): Read<Need> {
  const [, amount] = /^(\S+) of$/.exec(args) ?? [];
  if (amount === undefined)
    return fail({ offset: 0 }, 'a number or share of steps, as in first 2 of: [ … ]', args || 'nothing');
  if (amount.endsWith('%')) {
    const share = parseQuantity('ratio', amount);
    if (!share.ok) return { ok: false, problem: { ...share.problem, offset: 0 } };
    return share.value > 0
      ? { ok: true, value: { share: share.value } }
      : fail({ offset: 0 }, 'more than 0%', amount);
  }
  const read = parseExpression(amount);
  const steps = read.ok ? wholeOf(read.value, 'a number of steps', 1, MOST) : read;
  return steps.ok ? { ok: true, value: { steps: steps.value } } : steps;
}

const MOST = 100_000;
