/** The lines of an overview that state the confirmed cause and the remedies. */

import { formatCount } from '../../src/analysis/format.js';
import type { Advised, Diagnosis } from '../../src/analysis/results/advice.js';
import type { Result } from '../../src/analysis/results/result.js';
import { formatDuration } from '../../src/kernel/format.js';
import { firstFew, listed } from '../../src/kernel/text.js';
import { SECOND } from '../../src/kernel/time.js';
import { causeText, isBottleneck, remedyText, setOptions } from '../advice-text.js';
import { remark } from './overview.js';
import type { Block, Remark } from './page.js';
import { note, titled } from './page.js';

const TRIED_MAX = 4;

type Closest = NonNullable<Diagnosis['closest']>;

const SHORTFALLS: Readonly<Record<Closest['shortfall'], string>> = {
  misses: 'That is not enough.',
  harms: 'However, it breaks another expectation, lowers the success rate or causes a warning.',
  unconfirmed: 'However, other seeds did not confirm a pass.',
  postpones: 'However, a longer run fails again.',
  hunt: 'However, a hunt with random faults still finds a violation.',
  rare: 'However, hunts find the failure too rarely to confirm this change.',
  needless: 'However, these seeds do about as well without it.',
  timing: 'However, the failure returns if the faults begin at another time.',
  undecided: 'Nothing fails then, but the runs are too short to show a pass.',
};

export function causeRemarks({ diagnosis, cause }: Pick<Result, 'diagnosis' | 'cause'>): Remark[] {
  const [first, second] = diagnosis?.causes ?? [];
  if (first === undefined) return [];
  const lead = !isBottleneck(first) && cause?.faults.length ? 'The weak point is ' : '';
  const given = second === undefined ? '' : `, together with ${causeText(second)}`;
  return [remark(isBottleneck(first) ? 'Bottleneck' : 'Cause', `${lead}${causeText(first)}${given}`)];
}

export function adviceRemarks({ advice = [], diagnosis }: Partial<Advised>): Remark[] {
  if (diagnosis === undefined) return [];
  const { closest, tried, runs, complete } = diagnosis;
  const partial = closest
    ? [
        {
          ...remark('Partial', `${remedyText(closest)} ${shortfallText(closest)}`),
          ...(closest.shortfall !== 'harms' && { options: setOptions(closest) }),
        },
      ]
    : [];
  const remedies = advice.map((each, i) => {
    const open =
      each.verdict === 'pass' || each.uncertainty?.unmet ? '' : ' Another expectation stays inconclusive.';
    return { ...remark(i === 0 ? 'Next' : 'Or', remedyText(each) + open), options: setOptions(each) };
  });
  if (remedies.length > 0) return [...remedies, ...partial];
  const ended = complete
    ? `No remedy was ${closest?.shortfall === 'undecided' ? 'confirmed' : 'found'} in ${formatCount(runs, 'run')}.`
    : 'The search for a remedy was interrupted.';
  if (tried.length === 0) return complete ? [] : [remark('Next', ended)];
  return [remark('Next', `${ended} The search changed ${firstFew(tried, TRIED_MAX)}`), ...partial];
}

function shortfallText({ shortfall, verdict, unmet = [], backlog, explanation, moved }: Closest): string {
  if (moved) {
    const shift = `${formatDuration(Math.abs(moved.shift_s) * SECOND)} ${moved.shift_s < 0 ? 'earlier' : 'later'}`;
    return `However, ${unmet[0]} fails again if the faults begin ${shift} (seed ${moved.seeds[0]}).`;
  }
  if (explanation !== undefined) {
    const finding =
      shortfall === 'hunt'
        ? `However, a hunt still finds a violation of ${unmet[0]}`
        : `Nothing fails then, but ${unmet[0]} is inconclusive`;
    return `${finding}: ${explanation.replace(/\.$/, '')}.`;
  }
  if (shortfall === 'unconfirmed' && verdict === 'fail')
    return 'That is not enough: the scenario still fails.';
  const remaining = [
    ...unmet.map((text) => `${text} still fails`),
    ...(backlog ? [`the backlog of ${backlog.group} (${backlog.resource}) still grows`] : []),
  ];
  return remaining.length === 0 ? SHORTFALLS[shortfall] : `That is not enough: ${listed(remaining)}.`;
}

/** What the search has tried. */
export function searchNote({ advice = [], diagnosis }: Partial<Advised>): Block[] {
  if (diagnosis === undefined || diagnosis.tried.length === 0) return [];
  const confirmed =
    advice.length === 0 ? '' : ' Each remedy was confirmed on seeds that the search did not use.';
  return titled('Search for a remedy', [
    note(
      `In ${formatCount(diagnosis.runs, 'run')}, the search changed ${listed(diagnosis.tried)}.${confirmed}`,
    ),
  ]);
}
