/** The table of failure modes, and the sentences about it. */

import { formatCount, trimZeros } from '../../src/analysis/format.js';
import type { DesignResult, FailureMode } from '../../src/analysis/results/design.js';
import { formatNumber } from '../../src/kernel/format.js';
import { listed } from '../../src/kernel/text.js';
import { joinedRange } from '../charts/text.js';
import { timeText, whenText } from '../follow-up-text.js';
import { reasonFact } from '../reason-text.js';
import { measuredCell, metricText } from './metric-cells.js';
import { remark } from './overview.js';
import { type Cell, left, type Remark, right, type Table, verdictCell } from './page.js';
import { type StudyColumn, studyTable } from './study-table.js';

type Design = Pick<DesignResult, 'failureModes' | 'objectives'>;

export const harmfulOf = ({ failureModes }: Design): FailureMode[] =>
  failureModes.filter(({ isHarmless, isIdle }) => !isHarmless && !isIdle);

export const wordsOf = ({ objectives }: Design, text: string): string =>
  objectives.find((each) => each.text === text)?.words ?? text;

const roughly = (time_s: number): string =>
  timeText(time_s < 10 ? Number(time_s.toFixed(1)) : Math.round(time_s));

/** Names the objectives that were missed by their numbers. The value is added unless the other columns imply it. */
function missedText({ reasons, followUp, client }: FailureMode, { objectives }: Design): string {
  const texts = reasons.flatMap((reason) => {
    if (reason.kind !== 'expectation') return [];
    const { text, metric } = reason.expectation;
    const value =
      metric?.value == null || metric.row.of === client ? '' : ` (${metricText(metric.value, metric.unit)})`;
    return `${objectives.findIndex((each) => each.text === text) + 1}${value}`;
  });
  return [
    ...(texts.length > 0
      ? [`${texts.length > 1 ? 'objectives' : 'objective'} ${listed(texts)}`]
      : reasons.slice(0, 1).map(reasonFact)),
    whenText(followUp) ?? [],
  ]
    .flat()
    .join(', ');
}

function recoveryCell({ recovery_s }: FailureMode): Cell {
  if (recovery_s === undefined) return { text: '–' };
  const { value, ciLow, ciHigh } = recovery_s;
  if (value === null) return { text: 'not in the run' };
  return {
    text: roughly(value),
    ...(ciLow !== null && { interval: joinedRange(roughly(ciLow), roughly(ciHigh!)) }),
  };
}

const HELD = { pass: 'held', fail: 'missed', inconclusive: 'undecided' };

export function failureTable(modes: readonly FailureMode[], design: Design, hasIntervals = false): Table {
  const usual = Math.min(...design.failureModes.map(({ length_s }) => length_s));
  const hasSeveralClients = new Set(design.failureModes.map(({ client }) => client)).size > 1;
  const shown = ({ interval, ...cell }: Cell): Cell => ({
    ...cell,
    ...(hasIntervals && interval && { interval }),
  });
  const columns: StudyColumn<FailureMode>[] = [
    {
      head: left('Failure', 10),
      cellOf: ({ text, length_s }) => (length_s === usual ? text : `${text} (${timeText(length_s)})`),
    },
    ...(hasSeveralClients
      ? [{ head: left('Worst hit', 2), cellOf: ({ client = '' }: FailureMode) => client }]
      : []),
    { head: right('Errors', 9), cellOf: ({ errors }) => shown(measuredCell({ ...errors, unit: 'ratio' })) },
    {
      head: right('p99 latency', 6, { brief: 'p99' }),
      cellOf: ({ p99_ms }) => shown(measuredCell({ ...p99_ms, unit: 'ms' })),
    },
    {
      head: right('SLO back after', 8, { brief: 'Back after' }),
      cellOf: (mode) => shown(recoveryCell(mode)),
    },
    ...(modes.some(({ lostWrites }) => lostWrites)
      ? [
          {
            head: right('Lost writes', 7),
            cellOf: ({ lostWrites }: FailureMode) =>
              shown(measuredCell(lostWrites && { ...lostWrites, unit: 'count' })),
          },
        ]
      : []),
    {
      head: left('SLO', 9),
      cellOf: (mode) =>
        verdictCell(mode.verdict, {
          text: HELD[mode.verdict],
          brief: HELD[mode.verdict],
          ...(mode.verdict !== 'pass' && { small: missedText(mode, design) }),
        }),
    },
  ];
  return studyTable(modes, columns);
}

/** Names the single points of failure and the hard dependencies, and folds the other rows. */
export function failureFindings({ failureModes, missing }: DesignResult): Remark[] {
  const critical = (...kinds: readonly FailureMode['kind'][]) =>
    listed(
      failureModes.flatMap(({ kind, of, isCritical, isIdle }) =>
        isCritical && !isIdle && kinds.includes(kind) ? (kind === 'zone lost' ? `zone ${of}` : of) : [],
      ),
    ) || (missing.length > 0 ? 'none so far' : 'none');
  const folded = (label: string, modes: readonly FailureMode[]) =>
    modes.length === 0 ? [] : remark(label, modes.map(({ text }) => text).join('; '));
  return [
    remark('Single points of failure', critical('node lost', 'zone lost')),
    remark('Hard dependencies', critical('group unreachable')),
    folded(
      'Harmless',
      failureModes.filter(({ isHarmless }) => isHarmless),
    ),
    folded(
      'No effect in the model',
      failureModes.filter(({ isIdle }) => isIdle),
    ),
  ].flat();
}

export function worstFailureText(design: DesignResult): string {
  const [worst] = harmfulOf(design);
  const { length } = design.failureModes;
  if (worst === undefined)
    return length === 0
      ? 'Not measured'
      : `None of the ${formatCount(length, 'simulated failure')} does harm`;
  const { text, length_s, errors, client, lostWrites, recovery_s, expectations } = worst;
  const missed = expectations.find(({ verdict }) => verdict === 'fail');
  const effects = [
    errors.value && `${metricText(errors.value, 'ratio')} of the requests of ${client} fail`,
    lostWrites?.value &&
      `${trimZeros(formatNumber(lostWrites.value, 2))} acknowledged writes are lost on average`,
    missed && !(errors.value && recovery_s) && `the design misses “${wordsOf(design, missed.text)}”`,
    recovery_s &&
      (recovery_s.value === null
        ? 'the SLO does not hold again within the run'
        : `the SLO holds again after ${roughly(recovery_s.value)}`),
  ].filter((each) => typeof each === 'string');
  return `With ${text} for ${timeText(length_s)}, ${listed(effects) || `the SLO is ${HELD[worst.verdict]}`}`;
}
