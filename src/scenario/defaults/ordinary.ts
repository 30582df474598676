/** Completes a parsed scenario with the defaults of an ordinary deployment, which depend on the whole file. */

import type { Node } from '../../language/document.js';
import { percentNotation } from '../../language/quantity-format.js';
import { isNull, type PathProblem } from '../../language/section.js';
import { consumerParamsOf } from '../../model/extensions.js';
import { type ClientGroup, isListener } from '../../sim/workload/client-group.js';
import { groupsCalledBy } from '../called-groups.js';
import { isStatistical } from '../expectations/bounded.js';
import type { Scenario } from '../scenario.js';
import { nodeIn } from '../settings.js';
import type { Models } from '../source.js';
import { withUnstated } from './apply.js';
import { type ModelOf, unstatedBalancers } from './balance.js';
import { type NeedOfKeys, unstatedKeys } from './keys.js';
import { unstatedNodeKeys } from './node-keys.js';
import { type Describe, offeredBy } from './operations.js';
import { unknownPools, unstatedParams } from './params.js';
import { unstatedSizes } from './sizes.js';
import { unstatedTimeouts } from './timeouts.js';
import type { IsStated, Unstated } from './unstated.js';

/**
 * Returns the completed scenario, and the `missing` facts for which no default is ordinary.
 *
 * @param root the document from which the scenario was read, after its settings
 */
export function withOrdinaryDefaults(
  scenario: Scenario,
  root: Node,
  models: Models,
): { readonly scenario: Scenario; readonly missing: readonly PathProblem[] } {
  const { nodes, clients } = scenario;
  const groups = new Map(
    nodes.map(({ name, model, params }) => [name, { model: models.get(model)!, params }]),
  );
  const modelOf = (name: string) => groups.get(name)!.model;
  const isStated: IsStated = (...path) => {
    const node = nodeIn(root, path.join('.'));
    return node !== undefined && !isNull(node);
  };
  const keys = unstatedKeys(scenario, modelOf, isStated);
  const unstated = [
    ...unstatedTimeouts(scenario, modelOf, isStated),
    ...unstatedBalancers(scenario, modelOf, isStated),
    ...keys.unstated,
    ...clients.flatMap((each) => unstatedLoad(each, scenario, (name) => groups.get(name), isStated)),
    ...nodes.flatMap((each) => unstatedParams(each, scenario, models, isStated)),
    ...unknownPools(scenario),
    ...unstatedNodeKeys(scenario, models, isStated),
    ...unstatedSizes(scenario, models, isStated),
  ];
  return {
    scenario: withUnstated(scenario, unstated),
    missing: [
      ...askForConsumers(scenario, root, modelOf, isStated),
      ...askForValueSizes(scenario, root, isStated),
      ...keys.needs.map((need) => askForKeys(need, root)),
    ],
  };
}

/** The default size of a value is not ordinary in a file that states other sizes. */
function askForValueSizes(
  { nodes, clients }: Scenario,
  root: Node,
  isStated: IsStated,
): readonly PathProblem[] {
  if (![...nodes, ...clients].some((each) => each.requestSize ?? each.responseSize)) return [];
  return nodes.flatMap(({ name, params }) => {
    const memory = nodeIn(root, `nodes.${name}.params.memory`);
    if (!memory || !params.memory || !params.valueSize || isStated('nodes', name, 'params', 'valueSize'))
      return [];
    return {
      path: `nodes.${name}.params.valueSize`,
      offset: memory.offset,
      expected: `the mean size of a value, because it decides how many fit into the memory of ${name}`,
      received: 'nothing',
      hint: `write, for example, valueSize: 100kB under nodes.${name}.params`,
    };
  });
}

/** The shares of operations. They are watched if a bound can depend on them. */
function unstatedLoad(
  client: ClientGroup,
  { expect }: Scenario,
  describe: Describe,
  isStated: IsStated,
): readonly Unstated[] {
  const { name, target, operations } = client;
  const states = (key: string) => isStated('clients', name, key);
  if (isListener(client) || states('script') || states('schedule') || states('operations')) return [];
  if (operations.length < 2) return [];
  const isMixed = expect.some(isStatistical) && offeredBy(target, describe);
  const shares = operations.map(({ f, weight }) => `${f}: ${percentNotation(weight)}`);
  const text = `{ ${shares.join(', ')} }`;
  return [
    {
      section: 'clients',
      group: name,
      path: ['operations'],
      text,
      ...(isMixed && { watch: { kind: 'load' } }),
    },
  ];
}

const askForKeys = ({ clients, result, instead }: NeedOfKeys, root: Node): PathProblem => ({
  offset: nodeIn(root, `clients.${clients}`)!.offset,
  path: `clients.${clients}.keys`,
  expected: `the keys of ${clients}, because ${result} depends on their number and popularity`,
  received: 'nothing',
  hint: `write keys: zipf(100k, 1) or keys: uniform(1000) under clients.${clients}${instead ? `, or ${instead}` : ''}`,
});

/** Finds the queues whose messages reach no operation. A queue that only takes dead letters needs no consumers. */
function askForConsumers(
  { nodes, clients }: Scenario,
  root: Node,
  modelOf: ModelOf,
  isStated: IsStated,
): PathProblem[] {
  const producers = nodes.filter(({ name }) => consumerParamsOf(modelOf(name)).length === 0);
  const used = [...clients.map(({ target }) => target), ...producers.flatMap(groupsCalledBy)];
  return nodes.flatMap((group) => {
    const { name } = group;
    const params = consumerParamsOf(modelOf(name));
    if (params.length === 0 || !used.includes(name) || groupsCalledBy(group).length > 0) return [];
    if (params.some((param) => isStated('nodes', name, 'params', param))) return [];
    const idle = producers.find((each) => !used.includes(each.name))?.name ?? 'workers';
    return {
      offset: nodeIn(root, `nodes.${name}`)!.offset,
      path: `nodes.${name}.params.${params[0]}`,
      expected: `the group that processes the messages of ${name}`,
      received: 'nothing',
      hint: `write ${params[0]}: ${idle} under nodes.${name}.params, or ${params[0]}: [] if the messages are only stored`,
    };
  });
}
