/** Reads `expect`, whose expectations must pass, and `observe`, whose expectations are only reported. */

import type { Node } from '../../language/document.js';
import { itemsOf, join, type ParseContext, received } from '../../language/section.js';
import { oneOf } from '../../language/suggest.js';
import { type DeclaredOperations, OperationKinds } from '../../model/operations.js';
import type { Groups } from '../../sim/declared-groups.js';
import { misuseOfBatches } from '../expectations/batches.js';
import { boundedBy } from '../expectations/bounded.js';
import { misuseOfPrices } from '../expectations/cost.js';
import {
  EXPECTATIONS,
  type Expectation,
  parseExpectation,
  resolveExpectation,
} from '../expectations/index.js';
import type { Misuse } from '../expectations/keyword.js';
import { misfitOf } from '../expectations/windowed.js';
import { ownMeasuresOf } from '../node-group.js';
import type { NodeGroup } from '../scenario.js';
import { visible } from './params.js';

/** `measured` is the length of the run without its warm-up, or `undefined` if either is invalid. */
export function readExpectations(
  context: ParseContext & { readonly isRecorded?: boolean },
  node: Node | undefined,
  declared: Groups,
  nodes: readonly NodeGroup[],
  measured: number | undefined,
  section: 'expect' | 'observe' = 'expect',
): readonly Expectation[] {
  const groups = new Map(declared);
  for (const node of nodes)
    groups.set(node.name, { ...declared.get(node.name)!, measures: ownMeasuresOf(node) });
  const resources = new Map(
    nodes.flatMap(({ name, params }) => {
      const model = groups.get(name)?.model;
      const all = Object.entries(model?.resources?.(visible(params)) ?? {});
      const measured = all.filter(([, { hasMetrics }]) => hasMetrics !== false);
      return measured.length === 0 ? [] : [[name, Object.fromEntries(measured)] as const];
    }),
  );
  const bandwidths = new Map(nodes.map(({ name, bandwidth }) => [name, bandwidth]));
  const isCustom = nodes.some(({ model }) => model.startsWith('.'));
  const operations = isCustom ? undefined : Object.keys(context.operations ?? {});
  const known = { groups, resources, bandwidths, keyClasses: context.keyClasses, declared: operations };
  const broken = [...groups.values()].filter(
    ({ name, kind }) => kind === 'nodes' && nodes.every((each) => each.name !== name),
  );
  const { reads } = new OperationKinds(context.operations as DeclaredOperations | undefined);
  return itemsOf(context, node, section, '- linearizable(app)').flatMap((item, index) => {
    const path = join(section, index);
    if (item.kind !== 'scalar' || typeof item.value !== 'string') {
      const examples = [...EXPECTATIONS, ...(context.keywords.expectation ?? [])].map(
        ({ example }) => example,
      );
      const expected = `an expectation such as ${oneOf(examples, 4, 'see docs/reference/expectations.md')}`;
      context.report(item, path, { expected, received: received(item), hint: undefined });
      return [];
    }
    const read = parseExpectation(item.text, context);
    if (!read.ok) {
      // The search corrects a wrong name, and an equality in place of a bound.
      const [, name = '', equality] = /^([\w.-]*)(\([^)]*\)\s*=)?/.exec(item.text)!;
      const isSearched =
        equality !== undefined || (read.problem.offset === 0 && read.problem.received === name);
      context.report(item, path, {
        ...read.problem,
        unknown: isSearched ? { kind: 'expectation', name } : undefined,
      });
      return [];
    }
    const misfit =
      (read.value.kind === 'in every' || read.value.kind === 'series') &&
      measured !== undefined &&
      measured > 0 &&
      misfitOf(read.value, measured);
    const named = misfit || resolveExpectation(read.value, known);
    // An invalid group may have had prices.
    const isCost = 'kind' in named && named.kind === 'cost' && broken.length === 0;
    const resolved =
      (isCost && misuseOfPrices(named, nodes)) ||
      ('kind' in named && misuseOfBatches(named, nodes, groups, reads)) ||
      ('kind' in named && !context.isRecorded && misuseOfShare(named)) ||
      named;
    if (!('keyword' in resolved && 'expected' in resolved)) return [resolved];
    // Do not report a reference to an invalid group, because the group's own error has been reported.
    if (broken.some(({ name }) => name === resolved.keyword)) return [read.value];
    const { keyword, expected, hint } = resolved;
    const offset = Math.max(0, item.text.indexOf(keyword, item.text.indexOf('(') + 1));
    context.report(item, path, { expected, received: keyword, hint, offset });
    return [read.value];
  });
}

/** `error-rate(users) < 1` probably means 1 %, and would pass with any errors. A utilisation below 1 means a stable queue. */
function misuseOfShare(expectation: Expectation): Misuse | undefined {
  const { unit, bound, name = '' } = boundedBy(expectation) ?? {};
  const [keyword] = /<=?\s*1(?:\.0*)?(?!\S)(?!\s*(?:%|percent))/.exec(expectation.text) ?? [];
  if (unit !== 'ratio' || bound !== 1 || keyword === undefined || /^utili[sz]ation/.test(name))
    return undefined;
  return { keyword, expected: 'a share with %', hint: '1 means 100%; for one percent, write 1%' };
}
