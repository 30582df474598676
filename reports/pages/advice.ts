/** The lines of an overview that state the confirmed cause and the remedies. */

import { formatCount } from '../../src/analysis/format.js';
import type { Advised, Diagnosis } from '../../src/analysis/results/advice.js';
import type { Result } from '../../src/analysis/results/result.js';
import { formatDuration } from '../../src/kernel/format.js';
import { firstFew, listed } from '../../src/kernel/text.js';
import { SECOND } from '../../src/kernel/time.js';
import { causeLabel, causeText, remedyText, setOptions } from '../advice-text.js';
import { formatterOf } from '../expectation-reason.js';
import { remark } from './overview.js';
import type { Block, Remark } from './page.js';
import { note, titled } from './page.js';

const TRIED_MAX = 4;

type Closest = NonNullable<Diagnosis['closest']>;

const SHORTFALLS: Readonly<Record<Closest['shortfall'], string>> = {
  misses: 'That is not enough.',
  harms: 'However, it breaks another expectation or lowers the success rate.',
  unconfirmed: 'However, other seeds did not confirm a pass.',
  postpones: 'However, a longer run fails again.',
  hunt: 'However, a hunt with random faults still finds a violation.',
  rare: 'However, hunts find the failure too rarely to confirm this change.',
  needless: 'However, these seeds do about as well without it.',
  timing: 'However, the failure returns if the faults begin at another time.',
};

export function causeRemarks({ diagnosis, cause }: Pick<Result, 'diagnosis' | 'cause'>): Remark[] {
  const [first, second] = diagnosis?.causes ?? [];
  const path = diagnosis?.unloaded ? [remark('Path', unloadedText(diagnosis.unloaded))] : [];
  if (first === undefined) return path;
  const label = causeLabel(first, cause);
  const given = second === undefined ? '' : `, together with ${causeText(second)}`;
  const apart = diagnosis!.isWorkaround
    ? '. The first remedy leaves that as it is, and works around it with a setting that the file does not use'
    : '';
  return [remark(label, `${causeText(first)}${given}${apart}`), ...path];
}

function unloadedText({ expectation, among, mean_ms, largest }: NonNullable<Diagnosis['unloaded']>): string {
  const format = formatterOf({ unit: 'ms' });
  const operations = among === 'all' ? 'the operations' : 'the slowest 1 % of the operations';
  return `More capacity does not meet ${expectation}: even without queueing, ${operations} take ${format(mean_ms)} on average, of which ${format(largest.mean_ms)} is ${largest.hop}`;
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
  const remedies = advice.map((each, i): Remark => {
    const open =
      each.verdict === 'pass' || each.uncertainty?.unmet || each.dependsOn
        ? ''
        : ' Another expectation stays inconclusive.';
    return {
      ...remark(i === 0 ? 'Next' : 'Or', remedyText(each) + open),
      options: setOptions(each),
      isRemedy: true,
    };
  });
  if (remedies.length > 0) return [...remedies, ...partial];
  const ended = complete
    ? `No remedy ${closest?.explanation === undefined ? '' : 'that also withstands random faults '}was found in ${formatCount(runs, 'run')}.`
    : 'The search for a remedy was interrupted.';
  if (tried.length === 0) return complete ? [] : [remark('Next', ended)];
  return [remark('Next', `${ended} The search changed ${firstFew(tried, TRIED_MAX)}`), ...partial];
}

function shortfallText(closest: Closest): string {
  const { shortfall, verdict, unmet = [], backlog, explanation, moved, heldUntil_s } = closest;
  const [missed = 'an invariant'] = unmet;
  if (moved)
    return `However, ${missed} does not hold if the faults begin at ${formatDuration(moved.to_s * SECOND)}.`;
  if (heldUntil_s)
    return `However, ${missed} holds for ${formatDuration(heldUntil_s * SECOND)}, but not in a longer run.`;
  if (explanation !== undefined)
    return `However, a hunt still finds a violation of ${missed}: ${explanation.replace(/\.$/, '')}.`;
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
