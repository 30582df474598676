/** Disk faults: syncs are slow or never complete, records are lost at the next restart. */

import { weighted } from '../../kernel/choose.js';
import { sumOf } from '../../kernel/collect.js';
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { distribution } from '../../language/distributions/setting.js';
import { notation } from '../../language/quantity-format.js';
import type { DiskCondition } from '../world/disk.js';
import { compileDraw } from '../world/draw.js';
import { lostRecords } from './crash.js';
import { generateDelay, generateShare } from './generate/links.js';
import { generateTargets } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes, remember } from './hits-nodes.js';
import { constantOf, weightOfDraw } from './shrink/constants.js';

export interface DiskFault extends OnNodes {
  readonly kind: 'disk';
  /** Duration of each sync. */
  readonly sync: Distribution | undefined;
  /** Whether syncs never complete. */
  readonly full: boolean;
  /** Share of records that are lost at the next restart. */
  readonly corrupt: number;
}

export const disk = hitsNodes<DiskFault>({
  name: 'disk',
  about: 'Disks become slow, full or corrupt.',
  example: 'disk: db/1, sync: 200ms',
  hits: 'Nodes whose disks are affected.',
  fields: {
    sync: { ...distribution('duration', 'How long each sync takes.'), optional: true },
    full: { kind: 'flag', optional: true, doc: 'Whether the disk is full, so that syncs never complete.' },
    corrupt: {
      kind: 'ratio',
      optional: true,
      doc: 'The percentage of stored records that are lost at the next restart.',
    },
  },
  oneOf: ['sync', 'full', 'corrupt'],
  read: ({ sync, full = false, corrupt = 0 }, nodes) => ({
    kind: 'disk',
    nodes,
    sync: sync as Distribution | undefined,
    full: full as boolean,
    corrupt: corrupt as number,
  }),
  print: ({ sync, full, corrupt }) => ({
    sync: sync && printDistribution(sync),
    full: full || (sync === undefined && corrupt === 0) ? full : undefined,
    corrupt: corrupt === 0 ? undefined : notation('ratio', corrupt),
  }),
  canHit: hasModel,
  hit(_, nodes, { sync, full, corrupt }, draw) {
    const slow = sync && compileDraw(sync).bind(() => draw);
    const effects = nodes.map((node) => {
      const effect: DiskCondition = { sync: slow, full, corrupt, draw, syncs: 0, records: 0 };
      node.disk.faults.push(effect);
      return effect;
    });
    /** Nodes that wait for a sync that never completes; they wait until they restart. */
    let waiting: ReturnType<typeof remember> = [];
    return {
      nodes: ids(nodes),
      unit: corrupt > 0 ? 'records lost' : 'syncs slowed or refused',
      affected: () => sumOf(effects, ({ syncs, records }) => (corrupt > 0 ? records : syncs)),
      settledAt: () =>
        waiting.some(({ node, incarnation }) => node.incarnation === incarnation) ? Infinity : 0,
      end: () => {
        waiting = remember(nodes.filter((__, i) => full && effects[i]!.syncs > 0));
        nodes.forEach((node, i) => {
          node.disk.faults.splice(node.disk.faults.indexOf(effects[i]!), 1);
        });
      },
      left: () => lostRecords(nodes.map(({ name }, i) => ({ node: name, lost: effects[i]!.records }))),
    };
  },
  weight: 1,
  canDraw: (_, { syncsDisk, never }) => syncsDisk || !never.has('record-lost'),
  draw(choose, { healedAt }, group, moment) {
    const nodes = generateTargets(choose, group, moment, 0.15);
    const mode = weighted(choose, [
      [0.6, 'slow'],
      // Fill the disk only if liveness is not checked, because a node may wait forever for its sync.
      [healedAt === undefined ? 0.25 : 0, 'full'],
      [group.never.has('record-lost') ? 0 : 0.4, 'corrupt'],
    ] as const);
    const sync = mode === 'slow' ? generateDelay(choose, 2, 500) : undefined;
    const corrupt = mode === 'corrupt' ? generateShare(choose, 0.005, 0.5) : 0;
    return { kind: 'disk', nodes, sync, full: mode === 'full', corrupt };
  },
  *shrink(action) {
    const { sync, full, corrupt } = action;
    const one = { ...action, sync: undefined, full: false, corrupt: 0 };
    if (full) yield { ...one, full };
    if (corrupt > 0) yield { ...one, corrupt };
    if (sync === undefined) return;
    yield { ...one, sync };
    if (full || corrupt > 0) yield { ...action, sync: undefined };
    if (full) yield { ...action, full: false };
    if (corrupt > 0) yield { ...action, corrupt: 0 };
    yield { ...action, sync: constantOf(sync) };
  },
  complexity({ sync, full, corrupt }) {
    const stated = Number(sync !== undefined) + Number(full) + Number(corrupt > 0);
    return 10 + 2 * stated + (sync === undefined ? 0 : weightOfDraw(sync));
  },
});
