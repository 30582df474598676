/** The lines of a hunt's overview about its limits: what it never exercised, and an assumption that may be missing. */

import { formatCount } from '../../src/analysis/format.js';
import type { HuntResult, Minimal, Unexercised } from '../../src/analysis/results/hunt.js';
import { listed } from '../../src/kernel/text.js';
import { rarityMissed, setOptions } from '../advice-text.js';
import { remark } from './overview.js';
import type { Remark } from './page.js';

const NAMES_MAX = 4;
/** The factor by which the suggested hunt is longer. */
const LONGER = 10;

/** The reasons why a kind of fault never hit a group, in the order in which they are shown. */
const REASONS: Readonly<Record<NonNullable<Unexercised['why']>, string>> = {
  duration: 'the duration leaves no time before the fault-free end',
  never: 'excluded by never',
  'hunt.faults': 'the hunt generates no faults',
  'hunt.kinds': 'not in hunt.kinds',
  'hunt.targets': 'not in hunt.targets',
  network: 'network.duplicate is not set',
  model: 'excluded by a model',
  chance: 'possible, but none had an effect',
  'no effect': 'it could have no effect',
};

const OTHERS = [
  ['operation', 'Operations that never succeeded'],
  ['handler', 'Handlers that never ran'],
  ['eventually', 'Liveness conditions without an expectation'],
  ['assumption', 'Faults stayed within'],
] as const;

/** For a hunt that found no failure. */
export function untestedRemarks({ unexercised = [], expectations, seeds }: HuntResult): Remark[] {
  const skipped = expectations.flatMap(({ expectation, skippedRuns }) =>
    skippedRuns === undefined
      ? []
      : `${expectation} was not checked in ${formatCount(skippedRuns)} of ${formatCount(seeds.done, 'run')}, because the faults or their effects ended too close to the end of the run.`,
  );
  const others = OTHERS.flatMap(([kind, title]) => {
    const names = unexercised.flatMap((each) => (each.kind === kind ? `${each.group}.${each.name}` : []));
    return names.length === 0 ? [] : `${title}: ${listed(names, NAMES_MAX)}.`;
  });
  const faults = Object.entries(REASONS).flatMap(([why, reason]) => {
    const alike = unexercised.filter((each) => each.why === why);
    return alike.length === 0 ? [] : `No ${faultsText(alike)} (${reason}).`;
  });
  return [skipped, others, faults].flatMap((texts) =>
    texts.length === 0 ? [] : remark('Untested', texts.join(' ')),
  );
}

export function furtherRemarks({ verdict, seeds, shard }: HuntResult): Remark[] {
  const rate = rarityMissed(seeds.done);
  if (verdict !== 'pass' || rate === undefined) return [];
  const fact = `A flaw that fails fewer than 1 in ${rate} seeds can be missed, and one that needs several faults at the right moments can be that rare.`;
  return [
    {
      label: 'Further',
      text: `${fact} Before a release, search for longer.`,
      fact,
      options: longerOptions(seeds, shard?.of ?? 1),
    },
  ];
}

/** A hunt ends at the first limit that it reaches, so every limit that it had must allow the longer search. */
function longerOptions({ done, requested, timeLimit_s }: HuntResult['seeds'], shards: number): string {
  const runs = requested === null ? [] : `--runs ${Math.max(requested, LONGER * done * shards)}`;
  const time = timeLimit_s === undefined ? [] : `--for ${Math.ceil(LONGER * timeLimit_s)}s`;
  return [runs, time].flat().join(' ');
}

/** Names the groups that lack the same kinds together, as in `crash or pause fault hit web or db`. */
function faultsText(parts: readonly Unexercised[]): string {
  const either = (names: readonly string[]) => listed(names, NAMES_MAX, 'or');
  const groups = [...Map.groupBy(parts, ({ group }) => group)];
  const alike = Map.groupBy(groups, ([, own]) => either(own.map(({ name }) => name)));
  return [...alike]
    .map(([kinds, same]) => `${kinds} fault hit ${either(same.map(([group]) => group))}`)
    .join(', and no ');
}

/** An assumption narrows what is tested, so it is not presented as a remedy. */
export function lostMemoryRemarks(minimal: Minimal | null | undefined): Remark[] {
  if (minimal?.lostMemory === undefined) return [];
  const { group, never } = minimal.lostMemory;
  const text = `${group} wrote nothing to a disk, and the case passes without its crashes. If the design assumes that ${group} never crashes, state that, so that hunts look for other failures.`;
  const options = setOptions({ set: { [`nodes.${group}.never`]: `[${never.join(', ')}]` } });
  return [{ label: 'Assume', text, options }];
}
