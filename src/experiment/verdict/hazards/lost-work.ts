/** Warns about work that was finally lost or failed, but for which no client waits. */

import { sizeOf } from '../../../analysis/metrics/sample.js';
import type { Warning } from '../../../analysis/warnings.js';
import { sumOf } from '../../../kernel/collect.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { enqueues } from '../../../model/extensions.js';
import { groupsCalledBy, upstreamOf } from '../../../scenario/called-groups.js';
import { type Expectation, groupOf, withoutWindow } from '../../../scenario/expectations/index.js';
import { modelOf } from '../../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { isOfWholeGroup } from '../../../sim/world/part-measures.js';
import type { RunSummary } from '../../run/summary.js';

type Runs = readonly Pick<RunSummary, 'measures' | 'schedules'>[];

interface LostWork {
  /** A node group, or a scheduled operation such as `cron.report`. */
  readonly of: string;
  readonly share: number;
  readonly items: string;
  readonly fate: string;
}

/** Returns one warning for all lost work, or none. */
export function lostWorkWarnings(scenario: Scenario, runs: Runs): Warning[] {
  const losses = lostWorkOf(scenario, runs);
  return losses.length === 0 ? [] : [{ kind: 'lost work', losses }];
}

/** Lists the losses that no expectation covers, the largest share first. */
export const lostWorkOf = (scenario: Scenario, runs: Runs): readonly LostWork[] =>
  [
    ...scenario.nodes.flatMap((group) => lostMessages(group, scenario, runs)),
    ...failedRuns(scenario, runs),
    ...missedStarts(scenario, runs),
  ]
    .filter(({ share }) => share > 0)
    .sort((a, b) => b.share - a.share);

function lostMessages(group: NodeGroup, scenario: Scenario, runs: Runs): LostWork[] {
  const { name } = group;
  return Object.entries(modelOf(scenario, group)?.measures ?? {}).flatMap(([key, { whenLost }]) => {
    if (whenLost === undefined) return [];
    // An expectation about a queue may name its consumers.
    const names = enqueues.of(modelOf(scenario, group)) ? [name, ...groupsCalledBy(group)] : [name];
    if (isCovered(scenario, names, [key, END_TO_END])) return [];
    const samples = runs.flatMap(({ measures }) =>
      measures.filter((each) => each.group === name && each.key === key),
    );
    const lost = sumOf(samples, ({ unfinished = 0 }) => unfinished);
    return { of: name, share: lost / sumOf(samples, sizeOf), ...whenLost };
  });
}

const failedRuns = (scenario: Scenario, runs: Runs): LostWork[] =>
  (runs[0]?.schedules ?? []).flatMap(({ group, operation }, i) => {
    if (isCovered(scenario, [group], []) || isSeenDownstream(scenario, group, runs)) return [];
    const total = (field: 'ended' | 'failed') => sumOf(runs, ({ schedules }) => schedules![i]![field]);
    const share = total('failed') / total('ended');
    return { of: `${group}.${operation}`, share, items: 'scheduled runs', fate: 'failed' };
  });

/** A bound on what the runs of a job do say nothing about runs that never start. A family's expectation does. */
const missedStarts = (scenario: Scenario, runs: Runs): LostWork[] =>
  (runs[0]?.schedules ?? []).flatMap(({ group, operation }, i) => {
    const { expect, observe } = scenario;
    if ([...expect, ...observe].some((each) => each.kind === 'own' && groupOf(each) === group)) return [];
    if (isSeenDownstream(scenario, group, runs)) return [];
    const total = (field: 'due' | 'missed') => sumOf(runs, ({ schedules }) => schedules![i]![field]);
    const share = total('missed') / total('due');
    return { of: `${group}.${operation}`, share, items: 'periods', fate: 'had no run' };
  });

/** Whether the measure `end-to-end` of a later stage, which exists only if it is bounded, counts work as lost. */
const isSeenDownstream = (scenario: Scenario, source: string, runs: Runs): boolean =>
  runs.some(({ measures }) =>
    measures.some(
      ({ group, key, unfinished = 0 }) =>
        key === END_TO_END && unfinished > 0 && upstreamOf(scenario, group).has(source),
    ),
  );

/** Whether an expectation is about one of the groups. A cost says nothing about losses, nor do most measures. */
function isCovered({ expect, observe }: Scenario, groups: readonly string[], measures: readonly string[]) {
  const seesLosses = (each: Expectation) =>
    each.kind === 'measured'
      ? measures.includes(each.measure) || isOfWholeGroup(each.measure)
      : each.kind !== 'cost';
  return [...expect, ...observe].some(
    (each) => groups.includes(groupOf(each)) && seesLosses(withoutWindow(each)),
  );
}
