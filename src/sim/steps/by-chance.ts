/**
 * The step `by chance` takes one of several branches at random. A repeated request takes the same branch on any server.
 */

import { hashOf } from '../../kernel/hash.js';
import { entriesIn } from '../../language/document.js';
import { fail, ok } from '../../language/expression.js';
import { percentNotation } from '../../language/quantity-format.js';
import { parseShare, printShare, type Share } from '../../language/sample.js';
import { join } from '../../language/section.js';
import { demand } from '../../model/demand.js';
import { SHARE_TOLERANCE } from '../../model/params.js';
import type { Phrase, Step, StepKeyword } from './step.js';

interface ByChance {
  readonly kind: 'by chance';
  readonly ways: readonly (Share & { readonly steps: readonly Step[] })[];
}

const EXAMPLE = 'by chance: { 90%: [ call cache ], 10%: [ call database ] }';

export const byChance: StepKeyword<ByChance> = {
  name: 'by chance',
  about:
    'Takes one of these branches at random. A retried request takes the same branch. If the shares add up to less than 100%, the remaining requests skip the step. Write branches with equal shares as a list: [ 50%: [ … ], 50%: [ … ] ]. Measured shares can state the size of their common sample: 71.8% of 1769.',
  example: EXAMPLE,
  inside: true,
  read(phrase) {
    const { text, inside, path, context } = phrase;
    const alone = text((args) => (args === '' ? ok(true) : fail({ offset: 0 }, EXAMPLE, args)));
    const ways = waysOf(phrase);
    if (alone === undefined || ways === undefined) return undefined;
    const sum = ways.reduce((total, { share }) => total + share, 0);
    if (sum <= 1 + SHARE_TOLERANCE) return { kind: 'by chance', ways };
    const received = percentNotation(sum);
    context.report(inside, path, {
      expected: 'shares with a sum of at most 100%',
      received,
      hint: undefined,
    });
    return undefined;
  },
  contains({ ways }) {
    const rest = 1 - ways.reduce((sum, { share }) => sum + share, 0);
    const possible = ways.filter(({ share }) => share > 0).map(({ steps }) => steps);
    return { how: 'one of', ways: rest > SHARE_TOLERANCE ? [...possible, []] : possible };
  },
  print: ({ ways }, inner) => ({
    inside: ways.map((way) => ({ [printShare(way)]: inner(way.steps) })),
  }),
  demand: ({ ways }, at) => demand.oneOf(ways.map(({ share, steps }) => [share, at.of(steps)])),
  compile({ ways }, node) {
    const all = ways.map(({ steps }) => node.inOrder(steps));
    const branches = node.choice(ways.map(({ share }) => share));
    const counter = node.counter();
    const purposeOf = (round: number) => hashOf(`${node.name}/${round}`);
    const first = purposeOf(1);
    return (execution) => {
      // A step that runs again for the same request, as inside `repeat`, makes a new choice.
      const round = execution.count(counter);
      const way = branches.choose(execution.request.operationSeed, round === 1 ? first : purposeOf(round));
      return way < all.length ? all[way]!(execution) : undefined;
    };
  },
  withParts: ({ kind, ways }, other) => ({
    kind,
    ways: ways.map((way) => ({ ...way, steps: other.steps(way.steps) })),
  }),
};

/** Reads a mapping of shares, or a list of them. */
function waysOf({ inside, path, context, steps }: Phrase): ByChance['ways'] | undefined {
  const maps = inside.kind === 'list' ? inside.items : [inside];
  const entries = maps.flatMap(entriesIn);
  if (entries.length === 0 || maps.some(({ kind }) => kind !== 'map')) {
    context.report(inside, path, { expected: EXAMPLE, received: 'no shares', hint: undefined });
    return undefined;
  }
  const sizes: (number | undefined)[] = [];
  const ways = entries.flatMap(({ key, keyOffset, value }) => {
    const at = join(path, key);
    const share = parseShare(key);
    if (!share.ok) context.reportAt(keyOffset + share.problem.offset, at, share.problem);
    else if (sizes.push(share.value.samples) > 1 && share.value.samples !== sizes[0])
      context.reportAt(keyOffset, at, {
        expected: sizes[0] === undefined ? 'a share without a sample size' : `a share of ${sizes[0]}`,
        received: key,
        hint: 'the shares of one step come from one sample',
      });
    const inner = steps(value, at);
    return share.ok && inner !== undefined ? [{ ...share.value, steps: inner }] : [];
  });
  return ways.length === entries.length ? ways : undefined;
}
