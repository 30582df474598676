/** Reads the key `calls` of a node group, which holds one call policy for each group that it calls. */

import { childOf, type Entry, type Node } from '../../language/document.js';
import { readSettings, type Section } from '../../language/read-settings.js';
import { entriesOf, join, quoted } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { ParamSpec } from '../../model/params.js';
import { nameService } from '../../model/places.js';
import type { Policy } from '../../model/policy.js';
import { isOfSessions } from '../../sim/calls/connection.js';
import { balanceFor, policyOf } from '../../sim/calls/defaults.js';
import { type Unused, type Usage, unusedIn } from '../../sim/calls/no-effect.js';
import { keysLike, POLICY_KEYS } from '../../sim/calls/policy.js';
import { usesPrimary } from '../../sim/calls/primary.js';
import { programOf, withProgram } from '../../sim/calls/programs.js';
import { type Groups, namesOf } from '../../sim/declared-groups.js';
import type { ScenarioContext } from '../context.js';
import { calleesOf, usageByNodes } from '../policy-usage.js';
import type { NodeGroup } from '../scenario.js';
import { reportNoEffect } from './no-effect.js';

type PolicySection = Pick<Section<typeof POLICY_KEYS>, 'values' | 'node'>;

/** Hints for arguments that are easily mistaken for keys of a policy. */
export const MISPLACED = {
  failoverDelay: 'failoverDelay is an argument of the balancer, as in balance: primary(failoverDelay=5s)',
};

export function readCalls(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  groups: Groups,
  caller: Pick<NodeGroup, 'name' | 'model'> & { readonly params: NodeGroup['params'] | undefined },
): NodeGroup['calls'] {
  if (node === undefined) return {};
  const own = { ...caller, params: caller.params ?? {} };
  const known = namesOf(groups, 'nodes');
  const calls: Record<string, NodeGroup['calls'][string]> = {};
  const entries = entriesOf(context, node, path, 'policies by node group');
  let isValid = caller.params !== undefined;
  for (const entry of entries) {
    const { key, value, keyOffset } = entry;
    const at = join(path, key);
    if (!known.includes(key))
      context.reportAt(keyOffset, at, {
        expected: `a node group: ${oneOf(known)}`,
        received: quoted(key),
        // Suggest a similar group name, but not the name of the calling group itself.
        hint: didYouMean(
          key,
          known.filter((name) => name !== own.name),
        ),
      });
    const section = readSettings(context, value, at, fieldsFor(value, POLICY_KEYS), keyOffset, MISPLACED);
    checkPolicy(context, section, at, groups, key);
    const { connection } = withProgram(policyOf(section.values));
    if (connection !== undefined && isOfSessions(connection))
      context.report(section.node('connection') ?? section.node('like')!, at, {
        expected: 'the connection tcp, tls or postgres',
        received: connection.kind,
        hint: 'only a client group can have sessions',
      });
    const usage = usageByNodes(own, key, (name) => groups.get(name)?.count);
    reportUnused(context, section, at, usage, [`nodes.${key}.count`]);
    calls[key] = withProgram(policyOf(section.values));
    const { fallback } = section.values;
    const isMistyped = fallback?.kind === 'call' && !known.includes(fallback.group);
    if (isMistyped || (section.node('fallback') && fallback === undefined)) isValid = false;
  }
  // After an error in a parameter or a fallback, the callees are unknown.
  if (isValid) reportUncalled(context, entries, path, groups, { ...own, calls });
  return calls;
}

/** Reports the policies for groups that this group never calls. */
function reportUncalled(
  context: ScenarioContext,
  entries: readonly Entry[],
  path: string,
  groups: Groups,
  own: Pick<NodeGroup, 'name' | 'params' | 'calls'>,
): void {
  const { name, params } = own;
  const model = groups.get(name)?.model;
  const callees = calleesOf(own, model);
  if (callees === undefined) return;
  const known = namesOf(groups, 'nodes');
  const naming = Object.keys(params).filter((param) => NAMING.includes(model!.params[param].kind));
  const causes = [
    `nodes.${name}.model`,
    ...naming.map((param) => `nodes.${name}.params.${param}`),
    ...known.map((callee) => `${join(path, callee)}.fallback`),
  ];
  const hint =
    callees.size === 0
      ? `${name} makes no calls that use a policy; set the policy on the calling group`
      : `${name} calls only ${[...callees].join(', ')}; set the policy on the calling group`;
  for (const { key, keyOffset } of entries) {
    if (callees.has(key) || !known.includes(key)) continue;
    const at = join(path, key);
    const node = { kind: 'scalar', value: key, text: key, exact: true, offset: keyOffset } as const;
    const others = causes.filter((cause) => cause !== `${at}.fallback`);
    reportNoEffect(context, node, at, { needs: `a call from ${name} to ${key}`, hint, causes: others });
  }
}

/** The kinds of parameters that name node groups. */
const NAMING: readonly ParamSpec['kind'][] = ['nodes', 'routes', 'steps'];

/** Returns the fields of a call policy, with the argument defaults of the library that its key `like` names. */
export function fieldsFor<F>(section: Node, fields: F): F {
  const like = childOf(section, 'like');
  const program = like?.kind === 'scalar' ? programOf(like.text) : undefined;
  return program === undefined ? fields : { ...fields, ...keysLike(program) };
}

/** The balancers whose choice of a node cannot depend on its distance. */
const FIXED: readonly Policy['balance']['kind'][] = ['primary', 'by-key', 'weighted'];

/** Checks that a policy's settings are compatible, that its groups exist, and that the callee supports the balancer. */
export function checkPolicy(
  context: ScenarioContext,
  { values, node }: PolicySection,
  path: string,
  groups: Groups,
  target: string | undefined,
): void {
  const { attempts = 1, balance, fallback, hedge } = values;
  if (hedge?.kind === 'after' && hedge.onFailure && attempts > 1)
    context.report(node('attempts')!, join(path, 'attempts'), {
      expected: 'either retries or hedging with onFailure, as in gRPC',
      received: 'both',
      hint: 'remove attempts; to send up to three requests, write hedge: after(100ms, max=2)',
    });
  const known = namesOf(groups, 'nodes');
  if (fallback?.kind === 'call' && !known.includes(fallback.group))
    context.report(node('fallback')!, join(path, 'fallback'), {
      expected: `a node group: ${oneOf(known)}`,
      received: fallback.group,
      hint: didYouMean(fallback.group, known),
    });
  const { model, changesSize, params, count } = groups.get(target ?? '') ?? {};
  const isName = nameService.of(model) !== undefined;
  if (values.prefer !== undefined && values.prefer.kind !== 'none') {
    const isFixed =
      balance === undefined
        ? balanceFor(model, { params: params?.(), count }) !== undefined
        : FIXED.includes(balance.kind);
    const [needs, hint] =
      context.regions?.length === 0
        ? ['a scenario with regions', 'add regions at the top level of the file, or remove prefer']
        : [
            'a balancer that has a choice of nodes',
            'use balance: read-replicas or round-robin, or remove prefer',
          ];
    if (isFixed || context.regions?.length === 0)
      reportNoEffect(context, node('prefer'), join(path, 'prefer'), {
        needs,
        hint,
        causes: ['regions', join(path, 'balance')],
      });
  }
  if (balance?.kind === 'weighted' && changesSize)
    context.report(node('balance')!, join(path, 'balance'), {
      expected: `a load-balancing policy without a weight for each node, because ${target} changes size`,
      received: balance.kind,
      hint: 'use round-robin',
    });
  if (usesPrimary(balance) && model !== undefined && model.primary === undefined && !isName) {
    const withPrimary = known.filter((name) => groups.get(name)?.model?.primary !== undefined);
    context.report(node('balance')!, join(path, 'balance'), {
      expected: `a different load-balancing policy, because ${model.name} has no primary`,
      received: balance.kind,
      hint:
        withPrimary.length > 0
          ? `set this balancer in the policy of the group that calls ${oneOf(withPrimary)}`
          : `${balance.kind} needs a model with a primary, such as replication/leader-follower`,
    });
  }
  if (balance?.kind !== 'by-key' || model === undefined || model.router !== undefined) return;
  context.report(node('balance')!, join(path, 'balance'), {
    expected: `a different load-balancing policy, because ${model.name} has no router`,
    received: 'by-key',
    hint: 'by-key needs a model with a router, such as partitioning/sharded-store',
  });
}

/** Reports policy properties that are set but have no effect. `others` lists further paths that could enable them. */
export function reportUnused(
  context: ScenarioContext,
  { values, node }: PolicySection,
  path: string,
  usage: Usage,
  others: readonly string[],
  defaults: Partial<Policy> = {},
): void {
  // An invalid value has already been reported, and checking its default instead would be misleading.
  if ((['attempts', 'like', 'timeout', 'deadline'] as const).some((key) => node(key) && !(key in values)))
    return;
  const pathsOf = (...keys: string[]) => ['attempts', 'like', ...keys].map((key) => join(path, key));
  const causes: Partial<Record<Unused['key'], readonly string[]>> = {
    eject: [...others, join(path, 'balance')],
    hedge: pathsOf('timeout', 'deadline'),
    connection: [join(path, 'limit')],
  };
  for (const { key, ...why } of unusedIn({ ...defaults, ...withProgram(policyOf(values)) }, usage))
    reportNoEffect(context, node(key), join(path, key), {
      ...why,
      causes: causes[key] ?? pathsOf('hedge', 'restarts'),
    });
}
