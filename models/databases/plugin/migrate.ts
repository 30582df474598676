/** The fault `migrate`, which starts the migration of a database, and the checks and proposals about migrations. */

import { type Instant, MILLISECOND } from '../../../src/model/index.js';
import {
  applyEffect,
  durationNotation,
  type EffectCheck,
  hitsNodes,
  type NodeGroup,
  type OnNodes,
  type Proposer,
} from '../../../src/plugin.js';
import { actionsOf, mayMatch } from '../../../src/plugin-private.js';
import { structuredIn } from '../../kit/structured.js';
import type { Alter, Backfill, MigrationSettings } from '../database/migration/settings.js';
import { migrationTool, type Tool } from '../database/migration/types.js';
import { database } from '../database.js';

export interface Migrate extends OnNodes {
  readonly kind: 'migrate';
}

export const migrate = hitsNodes<Migrate>({
  name: 'migrate',
  about:
    'A database runs its `migration`. The fault lasts until the migration is complete on the replicas too.',
  example: 'migrate: db',
  hits: `The ${database.name} group whose migration begins. Hunts do not generate this fault.`,
  hitsModel: database.name,
  begins: 'migration',
  instant: true,
  canHit: ({ group }) => group.model?.name === database.name,
  hit(world, [first]) {
    const nodes = first!.group.members.map((id) => world.nodes[id]!);
    // A migration runs only once.
    if (first!.effects?.some(({ name }) => name === migrationTool.name)) return undefined;
    const from = world.kernel.now;
    let to: Instant | undefined;
    const tool: Tool = {
      elapsed: () => world.kernel.now - from,
      queries: 0,
      awaitsLock: (first!.ctx.params.migration as MigrationSettings | undefined)?.alter !== undefined,
      isDone: false,
      isReplaying: false,
      finish() {
        tool.isDone = true;
        tool.prolong();
      },
      prolong() {
        if (tool.isDone) to = world.kernel.now;
      },
    };
    for (const { id } of nodes) world.sendToSelfLater(id, 0, { kind: 'migrate' });
    return {
      ...applyEffect(nodes, migrationTool, tool, 'queries of the table'),
      affected: () => tool.queries,
      whyIdle: () =>
        first!.ctx.params.migration === undefined
          ? `${first!.group.name} has no parameter migration`
          : 'no query used the table after the migration began',
      period: () => ({ from, to }),
      job: () => ({
        ...((!tool.isDone || tool.isReplaying) && { isUnfinished: true }),
        ...(tool.awaitsLock && { waitsFor: 'its table lock' }),
      }),
    };
  },
  isDrawnByDefault: false,
  weight: 0,
  canDraw: () => false,
  draw: () => undefined,
});

const migrationOf = (group: NodeGroup): MigrationSettings | undefined =>
  group.model === database.name ? structuredIn(group, 'migration') : undefined;

/** Finds the migrations that no fault starts. */
export const unstartedMigrations: EffectCheck = (scenario) => {
  const started = actionsOf(scenario).flatMap((action) =>
    action.kind === 'own' && action.of.kind === migrate.name ? (action.of as Migrate).nodes : [],
  );
  return scenario.nodes
    .filter((group) => migrationOf(group) && !started.some((nodes) => mayMatch(nodes, group, scenario)))
    .map(({ name }) => ({
      paths: [`nodes.${name}.params.migration`],
      needs: `a fault that starts the migration of ${name}`,
      hint: `add under faults:\n- { at: 10s, migrate: ${name} }`,
      causes: ['faults'],
    }));
};

type Step = readonly [subject: string, label: string, set: Readonly<Record<string, string>>, factor?: number];

const LOCK_TIMEOUTS = [2000, 1000, 500, 200, 100, 50, 20, 10].map((ms) => ms * MILLISECOND);
const FACTORS = [2, 5, 10, 20];

const ofAlter = ({ lockTimeout }: Alter, name: string): Step[] =>
  LOCK_TIMEOUTS.filter((timeout) => timeout < lockTimeout).map((timeout, i) => [
    `the wait of the ALTER of ${name} for its lock`,
    `give the ALTER of ${name} a lockTimeout of ${durationNotation(timeout)}`,
    { 'alter.lockTimeout': durationNotation(timeout) },
    2 + i,
  ]);

function ofBackfill({ batch, perRow, pause, commit }: Backfill, name: string): Step[] {
  const backfill = `the backfill of ${name}`;
  if (commit !== 'each-batch')
    return [
      [
        `the single transaction of ${backfill}`,
        `commit each batch of ${backfill}`,
        { 'backfill.commit': 'each-batch' },
      ],
    ];
  const work = batch * perRow;
  const slower = FACTORS.map((factor): Step => {
    const longer = durationNotation(Number((factor * (work + pause) - work).toPrecision(2)));
    return [
      `the rate of ${backfill}`,
      `pause ${backfill} for ${longer} after each batch`,
      { 'backfill.pause': longer },
      factor,
    ];
  });
  // The pause shrinks with the batch, so that the backfill keeps its rate.
  const smaller = FACTORS.filter((factor) => factor <= batch).map((factor): Step => {
    const rows = Math.round(batch / factor);
    const shorter = durationNotation(Math.round(pause / factor));
    return [
      `the batch size of ${backfill}`,
      `run ${backfill} in batches of ${rows} rows${pause > 0 ? `, with pauses of ${shorter}` : ''}`,
      { 'backfill.batch': `${rows}`, ...(pause > 0 && { 'backfill.pause': shorter }) },
      factor,
    ];
  });
  return [...slower, ...smaller];
}

export const gentlerMigration: Proposer = ({ nodes }) =>
  nodes.flatMap((group) => {
    const { alter, backfill } = migrationOf(group) ?? {};
    const { name } = group;
    const steps = [...(alter ? ofAlter(alter, name) : []), ...(backfill ? ofBackfill(backfill, name) : [])];
    return steps.map(([subject, label, set, factor]) => ({
      group: name,
      role: 'setting',
      against: ['faults', 'latency', 'errors', 'overload', 'collapse'],
      subject,
      label,
      ...(factor && { factor }),
      set: Object.fromEntries(
        Object.entries(set).map(([key, value]) => [`nodes.${name}.params.migration.${key}`, value]),
      ),
    }));
  });
