/** Reads the section `calls` of a node group: the policies of its nodes, by callee. */

import type { Node } from '../../language/document.js';
import {
  entriesOf,
  join,
  type ParseContext,
  quoted,
  readFields,
  type Section,
} from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { policyOf } from '../../sim/calls/defaults.js';
import { fieldsLike } from '../../sim/calls/policy.js';
import { programOf, withProgram } from '../../sim/calls/programs.js';
import { type Groups, namesOf } from '../../sim/declared-groups.js';
import type { ScenarioContext } from '../fields.js';
import type { NodeGroup } from '../scenario.js';

export function readCalls(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  groups: Groups,
  own: string,
): NodeGroup['calls'] {
  if (node === undefined) return {};
  const known = namesOf(groups, 'nodes');
  const calls: Record<string, NodeGroup['calls'][string]> = {};
  for (const entry of entriesOf(context, node, path, 'policies by node group')) {
    const { key, value, keyOffset } = entry;
    const at = join(path, key);
    if (!known.includes(key))
      context.reportAt(keyOffset, at, {
        expected: `a node group: ${oneOf(known)}`,
        received: quoted(key),
        // Does not suggest the group itself.
        hint: didYouMean(
          key,
          known.filter((name) => name !== own),
        ),
      });
    const section = readFields(context, value, at, fieldsFor(value, context.fields.call), keyOffset);
    checkPolicy(context, section, at, groups, key);
    calls[key] = withProgram(policyOf(section.values));
  }
  return calls;
}

/** The fields of a section with a policy. Its `like` changes the defaults of arguments. */
export function fieldsFor<F>(section: Node, fields: F): F {
  const like = section.kind === 'map' ? section.entries.find(({ key }) => key === 'like')?.value : undefined;
  const program = like?.kind === 'scalar' ? programOf(like.text) : undefined;
  return program === undefined ? fields : { ...fields, ...fieldsLike(program) };
}

/** Checks that a policy's words fit together, its groups exist, and balancing by key has a router. */
export function checkPolicy(
  context: ParseContext,
  {
    values,
    node,
  }: Section<Pick<ScenarioContext['fields']['call'], 'attempts' | 'balance' | 'fallback' | 'hedge'>>,
  path: string,
  groups: Groups,
  target: string | undefined,
): void {
  const { attempts = 1, balance, fallback, hedge } = values;
  if (hedge?.kind === 'after' && hedge.onFailure && attempts > 1)
    context.report(node('attempts')!, join(path, 'attempts'), {
      expected: 'either retries or hedging with onFailure, as in gRPC',
      received: 'both',
      hint: 'leave out attempts; hedge: after(100ms, most=2) sends up to three requests',
    });
  const known = namesOf(groups, 'nodes');
  if (fallback?.kind === 'ask' && !known.includes(fallback.group))
    context.report(node('fallback')!, join(path, 'fallback'), {
      expected: `a node group: ${oneOf(known)}`,
      received: fallback.group,
      hint: didYouMean(fallback.group, known),
    });
  const model = groups.get(target ?? '')?.model;
  if (balance?.kind !== 'by-key' || model === undefined || model.router !== undefined) return;
  context.report(node('balance')!, join(path, 'balance'), {
    expected: `another balance, as ${model.name} has no router`,
    received: 'by-key',
    hint: 'a model has a router for that, such as partitioning/sharded-store',
  });
}
