/** Crash: nodes lose their memory and the unsynced part of their disks. They restart when the fault ends. */

import type { Leftovers } from '../../analysis/run-record.js';
import { oneOf } from '../../kernel/choose.js';
import { DISK, type DiskSettings } from '../world/hardware.js';
import { crash as crashNode, start } from '../world/lifecycle.js';
import { downMaxField, withinLimit } from './down-limit.js';
import type { Target } from './generate/cluster.js';
import { generateTargets } from './generate/nodes.js';
import { lacksShutdown, stopGracefully } from './graceful-stop.js';
import { hasModel, hitsNodes, ids, type OnNodes, remember } from './hits-nodes.js';

export interface Crash extends OnNodes {
  readonly kind: 'crash';
  readonly disk: DiskSettings['onCrash'] | undefined;
  readonly downMax?: number;
  readonly graceful?: true;
}

export const crash = hitsNodes<Crash>({
  name: 'crash',
  isScaleFree: true,
  about:
    'The processes of nodes are killed, and restart when the fault ends. Requests in progress get a connection reset, and new requests are refused. For a silent loss, such as a power failure, use `outage`.',
  example: 'crash: random(db)',
  hits: 'Nodes whose process is killed, and restarts when the fault ends. Requests in progress get a connection reset, and new ones are refused.',
  fields: {
    disk: {
      kind: 'choice',
      options: DISK.onCrash.options,
      optional: true,
      doc: 'What happens to unsynced writes. Defaults to the setting of the group’s disk.',
    },
    downMax: downMaxField,
    graceful: {
      kind: 'flag',
      optional: true,
      doc: 'Stops the nodes gracefully, as SIGTERM does. They refuse new requests, and a leader first transfers its leadership. A node that has not exited after 10 s is killed. It applies to consensus/raft and coordination/locks.',
    },
  },
  read: ({ disk, downMax, graceful }, nodes) => ({
    kind: 'crash',
    nodes,
    disk: disk as Crash['disk'],
    ...(typeof downMax === 'number' && { downMax }),
    ...(graceful === true && { graceful }),
  }),
  print: ({ disk, downMax, graceful }) => ({ disk, downMax, graceful }),
  misuse: ({ nodes, graceful }, groups) => graceful && lacksShutdown(nodes, groups),
  canHit: (node) => node.mode !== 'down' && hasModel(node),
  hit(world, matching, { disk, downMax, graceful }, draw) {
    const nodes = withinLimit(world, matching, downMax);
    if (nodes.length === 0) return undefined;
    if (graceful) return stopGracefully(world, nodes);
    const records: NonNullable<Leftovers['records']>[number][] = [];
    // The crash of a machine ends its pods, which may be among the nodes.
    const crashed = nodes.flatMap((node) => {
      if (node.mode === 'down') return [];
      const keep = (disk ?? node.disk.settings.onCrash) === 'tear' ? draw() : 0;
      records.push({ node: node.name, lost: crashNode(world, node, keep) });
      return remember([node]);
    });
    const stillDown = () =>
      crashed.filter(({ node, incarnation }) => node.mode === 'down' && node.incarnation === incarnation);
    return {
      nodes: ids(nodes),
      unit: 'nodes crashed',
      affected: () => nodes.length,
      end: () => {
        for (const { node } of stillDown()) start(world, node);
      },
      isOver: () => stillDown().length === 0,
      left: () => lostRecords(records),
    };
  },
  isMarked: true,
  presets: [{ label: 'Crash', action: (nodes) => ({ kind: 'crash', nodes, disk: undefined }) }],
  weight: 3,
  canDraw: (_, { never, downMax }) => !never.has('crash') && downMax > 0,
  draw: (choose, _, group, moment) => ({
    kind: 'crash',
    // Sometimes crash the whole group, as a power failure would.
    nodes: generateTargets(choose, group, moment, 0.2),
    disk: oneOf(choose, [undefined, 'lose', 'tear']),
    ...limitOf(group),
  }),
  *shrink(action) {
    yield { ...action, disk: undefined };
    yield { ...action, disk: 'lose' };
  },
  complexity: ({ disk }) => (disk === undefined ? 0 : disk === 'lose' ? 1 : 2),
});

/** Returns the `downMax` option for a generated crash, if the group's model assumes such a limit. */
export const limitOf = ({ downMax, count }: Target): Pick<Crash, 'downMax'> =>
  downMax < count ? { downMax } : {};

export function lostRecords(records: NonNullable<Leftovers['records']>): Leftovers | undefined {
  const some = records.filter(({ lost }) => lost > 0);
  return some.length === 0 ? undefined : { records: some };
}
