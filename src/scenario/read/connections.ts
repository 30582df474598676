/** Reads the key `connections` of a node group. */
import { childOf, type Node } from '../../language/document.js';
import { join, readFields } from '../../language/section.js';
import { connectionLimit } from '../../model/connections.js';
import { forwards } from '../../model/extensions.js';
import type { AnyModel } from '../../model/model.js';
import type { Groups } from '../../sim/declared-groups.js';
import { connectionsFields, printConnections, SERVER_DEFAULTS } from '../../sim/world/server-connections.js';
import { unusedConnections, unusedIdleParam } from '../connection-usage.js';
import type { ScenarioContext } from '../fields.js';
import type { NodeGroup, Scenario } from '../scenario.js';
import { reportNoEffect } from './no-effect.js';

export function readConnections(
  context: ScenarioContext,
  given: Node | undefined,
  path: string,
  model: AnyModel,
): Pick<NodeGroup, 'connections'> {
  if (given === undefined) return {};
  const { values, node } = readFields(context, given, path, connectionsFields, given.offset);
  const connections = { ...SERVER_DEFAULTS, ...values } as typeof SERVER_DEFAULTS;
  if (connections.max < Infinity && connectionLimit.of(model) !== undefined)
    context.report(node('max')!, join(path, 'max'), {
      expected: `no max, because ${model.name} has its own limit`,
      received: String(connections.max),
      hint: `write params: { maxConnections: ${connections.max} }`,
    });
  if (connections.keepAliveHint && connections.idle === Infinity)
    reportNoEffect(context, node('keepAliveHint'), join(path, 'keepAliveHint'), {
      needs: 'an idle timeout to announce',
      hint: 'set idle, or remove keepAliveHint',
      causes: [join(path, 'idle')],
    });
  return Object.values(printConnections(connections)).some((value) => value !== undefined)
    ? { connections }
    : {};
}

/** Reports the settings about connections that no caller gives an effect. */
export function reportUnconnected(
  context: ScenarioContext,
  root: Node,
  parts: Pick<Scenario, 'nodes' | 'clients'>,
  models: ReadonlyMap<string, AnyModel>,
  groups: Groups,
): void {
  const causes = [
    ...parts.clients.flatMap(({ name }) =>
      ['connection', 'like', 'limit', 'sessions', 'target'].map((key) => `clients.${name}.${key}`),
    ),
    ...parts.nodes.flatMap(({ name, model }) =>
      ['calls', 'model', ...(forwards.of(models.get(model)) ? ['params'] : [])].map(
        (key) => `nodes.${name}.${key}`,
      ),
    ),
  ];
  const report = (path: readonly string[], needs: string, hint: string) =>
    reportNoEffect(context, path.reduce(childOf, root), path.join('.'), { needs, hint, causes });
  for (const group of parts.nodes) {
    const changesSize = groups.get(group.name)!.changesSize === true;
    for (const { key, needs, hint } of unusedConnections(group, parts, models, changesSize))
      report(['nodes', group.name, 'connections', key], needs, hint);
    const param = unusedIdleParam(group, parts, models);
    if (param !== undefined)
      report(
        ['nodes', group.name, 'params', param],
        'a caller without the policy connection',
        'to close idle connections, write connections: { idle: 60s } next to params',
      );
  }
}
