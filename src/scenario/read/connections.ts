/** Reads the key `connections` of a node group. */
import type { Node } from '../../language/document.js';
import { join, readFields } from '../../language/section.js';
import { connectionLimit } from '../../model/connections.js';
import type { AnyModel } from '../../model/model.js';
import { connectionsFields, printConnections, SERVER_DEFAULTS } from '../../sim/world/server-connections.js';
import type { ScenarioContext } from '../fields.js';
import type { NodeGroup } from '../scenario.js';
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
