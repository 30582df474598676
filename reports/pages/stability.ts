/** The lines and tables of `foretell limit` about a collapse. */

import { formatCount, roughTime } from '../../src/analysis/format.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { triggerText } from '../../src/analysis/results/stability.js';
import { quoted } from '../../src/kernel/text.js';
import { causeText, remedyText, setOptions } from '../advice-text.js';
import { loadText } from '../charts/search-text.js';
import {
  collapseOf,
  evidenceText,
  marginText,
  meanTimesText,
  outcomeText,
  recoveryText,
  shedText,
  triggerName,
} from '../charts/stability-text.js';
import { capital } from '../charts/text.js';
import { searchNote } from './advice.js';
import { aside, command, remark } from './overview.js';
import { type Block, capped, left, note, type Remark, right, table, titled, verdictCell } from './page.js';

export function stabilityFindings(result: LimitResult): Remark[] {
  const { diagnosis } = result.stability ?? {};
  const [loop] = diagnosis?.causes ?? [];
  // A screen omits findings from the end, so those that an option has asked for come first.
  const lines = [
    ['Chance', meanTimesText(result)],
    ['Trigger', marginText(result)],
    ['Loop', loop && `The collapse is sustained by ${causeText(loop)}`],
    ['Shed', shedText(result)],
    [collapseOf(result) ? 'Evidence' : 'Recovery', recoveryText(result)],
  ] as const;
  return lines.flatMap(([label, text]) =>
    text === undefined ? [] : { ...remark(label, text), isExplanation: true },
  );
}

export function stabilitySteps(result: LimitResult): Remark[] {
  const { stability, files } = result;
  const collapse = collapseOf(result);
  if (stability === undefined) return [];
  const { advice = [], diagnosis, trials, margin } = stability;
  if (collapse === undefined)
    return trials.some(({ outcome }) => outcome === 'unknown') && margin === undefined
      ? [aside('Next', 'Use --margin for longer runs and all triggers')]
      : [];
  const remedies = advice.map(({ metric: _, ...each }, i) => ({
    ...remark(i === 0 ? 'Next' : 'Or', remedyText(each, [], 'the system then recovers')),
    options: setOptions(each),
  }));
  const none =
    diagnosis &&
    remedies.length === 0 &&
    `No change that breaks a loop survived all triggers in ${formatCount(diagnosis.runs, 'run')}`;
  const replay = files.result?.replace(/result\.json$/, collapse.replay);
  return [
    ...remedies,
    ...(none ? [remark('Next', none)] : []),
    ...(replay === undefined ? [] : [command('Replay', `foretell run ${quoted(replay)}`)]),
  ];
}

const VERDICTS = { recovers: 'pass', drains: 'pass', collapses: 'fail', unknown: 'inconclusive' } as const;

export function stabilityBlocks(result: LimitResult): Block[] {
  const { stability } = result;
  if (stability === undefined || stability.trials.length === 0) return [];
  const { trials, untested, load, margin = [] } = stability;
  const rows = trials.map((each) => [
    capital(triggerText(each)),
    verdictCell(VERDICTS[each.outcome], { text: outcomeText(each) }),
    formatCount(each.runs),
    each.replay,
  ]);
  const time = (seconds: number | null) =>
    seconds === null ? '–' : seconds === 0 ? 'yes' : roughTime(seconds);
  const thresholds = margin.map((each) => [
    triggerName(each),
    loadText(result, each.load),
    ...[each.size_s, each.survived_s, each.recovery_s].map(time),
    each.replay ?? '–',
  ]);
  const columns = [
    'Trigger',
    right('Load'),
    right('Collapses after'),
    right('Survives'),
    right('Recovery'),
    left('File', 0),
  ];
  const others =
    untested === 0 ? '' : ` The option --margin also tests ${formatCount(untested, 'other trigger')}.`;
  return [
    ...titled('Triggers', [
      table(['Trigger', left('Afterwards', 9), right('Runs'), left('File', 0)], rows),
      note(
        `Each trigger was tested at ${loadText(result, load)}. Its file is in the folder of the result.${others}`,
      ),
      ...trials.flatMap((each) => (each.why === null ? [] : note(`${evidenceText(each)}.`))),
    ]),
    ...(thresholds.length === 0 ? [] : titled('Margin', capped(table(columns, thresholds)))),
    ...searchNote(stability),
  ];
}
