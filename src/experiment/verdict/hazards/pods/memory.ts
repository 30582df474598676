/** What the runs of a scenario show about memory and restarts, and what they cannot show. */
import type { PodUse } from '../../../../analysis/results/pods.js';
import type { Reason } from '../../../../analysis/results/reason.js';
import type { Warning } from '../../../../analysis/warnings.js';
import { greatest } from '../../../../kernel/collect.js';
import type { Scenario } from '../../../../scenario/scenario.js';
import { changeOf } from '../../../run/constant-load.js';
import { LEAK_HORIZON_S } from '../../constants.js';

export type Runs = readonly { readonly pods?: readonly PodUse[] | undefined }[];

export const byGroup = (runs: Runs): readonly (readonly PodUse[])[] => [
  ...Map.groupBy(
    runs.flatMap(({ pods = [] }) => pods),
    ({ group }) => group,
  ).values(),
];

/** For each group, the leak that fills its limit first in any run. */
const leaksIn = (runs: Runs) =>
  byGroup(runs).flatMap((uses) => {
    const leaks = uses.flatMap(({ memory }) => memory?.leak ?? []);
    return greatest(leaks, ({ exhausted_s }) => -(exhausted_s ?? 0)) ?? [];
  });

const isNear = ({ exhausted_s }: { readonly exhausted_s: number | null }): boolean =>
  exhausted_s !== null && exhausted_s <= LEAK_HORIZON_S;

/** Runs that end before a leak kills its process do not show what the kill does, so they cannot pass. */
export const leakReasons = (runs: Runs): readonly Reason[] =>
  leaksIn(runs)
    .filter(isNear)
    .map((leak) => ({ kind: 'leak', ...leak }));

/** For each group, the crash loop that needs the longest runs. What a constant load has done once, it will do again. */
export const crashLoopReasons = (scenario: Scenario, runs: Runs): readonly Reason[] =>
  byGroup(runs).flatMap((uses) => {
    const loops = uses
      .flatMap(({ crashLoop }) => crashLoop ?? [])
      .filter(({ recurs }) => recurs || changeOf(scenario) === undefined);
    const slowest = greatest(loops, ({ needs_s }) => needs_s);
    return slowest ? { kind: 'crash loop' as const, ...slowest } : [];
  });

export const memoryWarnings = (runs: Runs): readonly Warning[] =>
  leaksIn(runs)
    .filter((leak) => !isNear(leak))
    .map((leak) => ({ ...leak, kind: 'slow leak' }));
