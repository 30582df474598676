/**
 * Outage: nodes crash and take their links with them, as when a zone loses power. Callers get no refusal, and must time
 * out. Whatever the nodes have sent that has not arrived is lost.
 */
import { crash, start } from '../world/lifecycle.js';
import type { Rule } from '../world/network.js';
import { tellMonitors } from '../world/partition.js';
import { crash as crashFault, limitOf, lostRecords } from './crash.js';
import { downMaxField, withinLimit } from './down-limit.js';
import { generateTargets } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes, remember } from './hits-nodes.js';

export interface Outage extends OnNodes {
  readonly kind: 'outage';
  readonly downMax?: number;
}

export const outage = hitsNodes<Outage>({
  name: 'outage',
  isScaleFree: true,
  about:
    'Nodes crash and are unreachable, as when a machine, a zone or a region loses power. Unlike after `crash`, their callers get no response at all, and their messages that are still on the way are lost. The nodes restart when the fault ends.',
  example: 'outage: zone(us-a)',
  hits: 'Nodes that crash and are unreachable, as in a power failure, and restart when the fault ends. Callers must time out.',
  fields: { downMax: downMaxField },
  read: ({ downMax }, nodes) => ({ kind: 'outage', nodes, ...(typeof downMax === 'number' && { downMax }) }),
  print: ({ downMax }) => ({ downMax }),
  canHit: hasModel,
  hit(world, matching, { downMax }, draw) {
    const nodes = withinLimit(world, matching, downMax);
    if (nodes.length === 0) return undefined;
    const isLost = new Uint8Array(world.nodes.length);
    for (const node of nodes) {
      isLost[node.id] = 1;
      node.outages++;
    }
    // Install the network rule before crashing the nodes, so that it also drops their connection resets.
    const rule: Rule = {
      action: 'drop',
      blocks: (from, to) => isLost[from] === 1 || isLost[to] === 1,
      affected: 0,
      held: [],
    };
    world.network.rules.push(rule);
    const running = nodes.filter(({ mode }) => mode !== 'down');
    // The crash of a machine ends the nodes that run on it.
    const records = running.flatMap((node) =>
      node.mode === 'down'
        ? []
        : { node: node.name, lost: crash(world, node, node.disk.settings.onCrash === 'tear' ? draw() : 0) },
    );
    // The nodes that ran on a lost machine have lost their links too.
    world.network.dropInFlight((id) => isLost[id] === 1 || world.nodes[id]!.silence !== undefined);
    const crashed = remember(running.filter(({ exists }) => exists));
    const tellGroups = () => {
      for (const group of new Set(nodes.map((node) => node.group))) group.changes?.outageChanged();
    };
    tellGroups();
    return {
      nodes: ids(nodes),
      ended: ids(running),
      unit: 'nodes lost',
      affected: () => running.length,
      end() {
        world.network.lift(rule);
        tellMonitors(world);
        for (const node of nodes) node.outages--;
        for (const { node, incarnation } of crashed)
          if (node.exists && node.mode === 'down' && node.incarnation === incarnation) start(world, node);
        tellGroups();
      },
      left: () => lostRecords(records),
    };
  },
  isMarked: true,
  isDrawnByDefault: false,
  weight: 2,
  canDraw: crashFault.canDraw,
  draw: (choose, _, group, moment) => ({
    kind: 'outage',
    nodes: generateTargets(choose, group, moment),
    ...limitOf(group),
  }),
  *shrink(action) {
    yield { ...action, kind: 'crash', disk: undefined } as OnNodes;
  },
  complexity: () => 10,
});
