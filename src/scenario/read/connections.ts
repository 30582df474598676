/** Reads the key `connections` of a node group. */

import { isSameJson } from '../../kernel/json.js';
import { childOf, type Node } from '../../language/document.js';
import type { Section } from '../../language/read-settings.js';
import { join } from '../../language/section.js';
import { connectionLimit } from '../../model/connections.js';
import { forwards } from '../../model/extensions.js';
import type { AnyModel } from '../../model/model.js';
import type { Groups } from '../../sim/declared-groups.js';
import { SERVER_DEFAULTS } from '../../sim/world/server-connections.js';
import { unusedConnections, unusedIdleParam } from '../connection-usage.js';
import type { ScenarioContext } from '../context.js';
import type { NODE } from '../keys/node.js';
import type { NodeGroup, Scenario } from '../scenario.js';
import { reportNoEffect } from './no-effect.js';

export function readConnections(
  context: ScenarioContext,
  section: Section<typeof NODE>,
  model: AnyModel,
): NodeGroup['connections'] {
  const { path, values, node } = section.part('connections');
  const connections = { ...SERVER_DEFAULTS, ...values };
  if (connections.max < Infinity && connectionLimit.of(model) !== undefined)
    context.report(node('max')!, join(path, 'max'), {
      expected: `no max, because ${model.name} has its own limit`,
      received: String(connections.max),
      hint: `write params: { maxConnections: ${connections.max} }`,
    });
  return isSameJson(connections, SERVER_DEFAULTS) ? undefined : connections;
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
