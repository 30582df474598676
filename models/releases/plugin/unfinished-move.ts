/** Keeps checks of the clients' data from passing if a move between stores was not finished, left keys behind, or had luck. */

import { SECOND } from '../../../src/model/index.js';
import {
  type ClientGroup,
  type Doubt,
  type EvidenceScenario,
  evaluation,
  type NodeGroup,
  type Warning,
  type WarningCheck,
} from '../../../src/plugin.js';
import { isOwnKeys, reachedFrom, warningText } from '../../../src/plugin-private.js';
import { lastStage, STAGE } from '../migration/types.js';
import { migration } from '../migration.js';

export const unfinishedMove: Doubt = ({ group, isPerformance }, { scenario, record, isHunt }) => {
  const clients = scenario.clients.find(({ name }) => name === group);
  if (isPerformance || clients === undefined) return undefined;
  for (const move of movesOf(clients, scenario)) {
    // A hunt invents scans of fresh keys, which say nothing about the keys of the file.
    const uncopied = isHunt && clients.keys.kind === 'scan' ? undefined : uncopiedKeys(move, clients);
    if (uncopied !== undefined)
      return evaluation('inconclusive', 'not decided', 0, { reason: clauseOf(uncopied) });
    // Each row is copied once, and its next write repairs it, so a hunt of a long move rarely sees a loss.
    if (isHunt && !move.params.versioned && Number(move.params.backfillRows) > 0)
      return evaluation('inconclusive', 'not decided', 0, {
        reason: `no loss was seen, but the backfill of ${move.name} can overwrite a newer write, because it has no versions. Use --set nodes.${move.name}.params.versioned=true`,
      });
    const [left = 0] =
      record.measures.find((each) => each.group === move.name && each.key === 'stages-left')?.values ?? [];
    // The faults of a hunt often delay a move that has enough time. Its reads of the new store still count.
    const isDelayed =
      isHunt && left <= Number(move.params.cutOverSteps) && plannedEnd(move) < scenario.duration;
    if (left > 0 && !isDelayed)
      return evaluation('inconclusive', 'not decided', 0, {
        reason: stageReached(move, left),
        // One more stepTime lets the clients use the new store alone.
        durationNeeded: plannedEnd(move) + Number(move.params.stepTime),
        idle: 'too short',
      });
  }
  return undefined;
};

export const moveWarnings: WarningCheck = (scenario) =>
  scenario.nodes
    .filter(({ model }) => model === migration.name)
    .flatMap((move) => {
      const callers = scenario.clients.filter((clients) => movesOf(clients, scenario).includes(move));
      return callers.flatMap((clients) => uncopiedKeys(move, clients) ?? []).slice(0, 1);
    });

const clauseOf = (warning: Warning): string =>
  warningText(warning).replace(/^./, (first) => first.toLowerCase());

const movesOf = ({ target }: ClientGroup, { nodes = [] }: EvidenceScenario): NodeGroup[] =>
  nodes.filter(({ name, model }) => model === migration.name && reachedFrom(nodes, target).has(name));

function uncopiedKeys(
  { name, params }: NodeGroup,
  { name: clients, keys }: ClientGroup,
): Warning | undefined {
  const rows = Number(params.backfillRows);
  const count = isOwnKeys(keys) ? null : keys.count;
  if (count !== null && count <= rows) return undefined;
  return { kind: 'uncopied keys', group: name, clients, rows, keys: count };
}

function stageReached({ name, params }: NodeGroup, left: number): string {
  const cutOverSteps = Number(params.cutOverSteps);
  const stage = lastStage({ cutOverSteps }) - left;
  const when =
    ['before the dual writes', 'during the backfill', 'during the shadow reads'][stage] ??
    `in step ${stage - STAGE.shadowing} of ${cutOverSteps} of the cut-over`;
  return `the run ended ${when}, so ${name} did not retire the old store`;
}

/** The time at which the old store is retired if nothing delays the move. */
export const plannedEnd = ({ params }: NodeGroup): number =>
  Number(params.startAt) +
  (Number(params.backfillRows) / Number(params.backfillRate)) * SECOND +
  (Number(params.cutOverSteps) + 1) * Number(params.stepTime);
