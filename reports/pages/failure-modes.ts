/** The table of failure modes, and the sentences about it. */

import { formatCount, formatShare, trimZeros } from '../../src/analysis/format.js';
import type { DesignResult, FailureMode } from '../../src/analysis/results/design.js';
import { mostHarmfulOf } from '../../src/analysis/results/harm.js';
import { formatNumber } from '../../src/kernel/format.js';
import { listed } from '../../src/kernel/text.js';
import { capital, joinedRange } from '../charts/text.js';
import { timeText, whenText } from '../follow-up-text.js';
import { reasonFact } from '../reason-text.js';
import { type Measured, measuredCell, metricText } from './metric-cells.js';
import { withUnitsJoined } from './overview.js';
import { type Cell, left, type Remark, right, type Table, verdictCell } from './page.js';
import { type StudyColumn, studyTable } from './study-table.js';

type Design = Pick<DesignResult, 'failureModes' | 'objectives' | 'run'>;

/**
 * The harmful modes in the one order that the summary and the tables share. Every design is down while its entry point
 * is unreachable, so outages of whole groups come last, unless they do lasting damage.
 */
export function harmfulOf({ failureModes }: Design): FailureMode[] {
  const harmful = failureModes.filter(({ isHarmless, isIdle }) => !isHarmless && !isIdle);
  const missed = harmful.filter(({ verdict }) => verdict === 'fail');
  const ofParts = ({ kind }: FailureMode) => kind !== 'group unreachable';
  return [...new Set([...mostHarmfulOf(harmful), ...missed.filter(ofParts), ...missed, ...harmful])];
}

export const wordsOf = ({ objectives }: Pick<Design, 'objectives'>, text: string): string =>
  objectives.find((each) => each.text === text)?.words ?? text;

const NONE = measuredCell(undefined);

const roughly = (time_s: number): string =>
  timeText(time_s < 10 ? Number(time_s.toFixed(1)) : Math.round(time_s));

/** Names the objectives that were missed by their numbers. */
function missedText({ verdict, reasons, followUp }: FailureMode, { objectives }: Design): string {
  const texts = reasons.flatMap((reason) =>
    reason.kind === 'expectation' && reason.expectation.verdict === verdict
      ? `${objectives.findIndex(({ text }) => text === reason.expectation.text) + 1}`
      : [],
  );
  return [
    ...(texts.length > 0
      ? [`${texts.length > 1 ? 'objectives' : 'objective'} ${listed(texts)}`]
      : reasons.slice(0, 1).map(reasonFact)),
    whenText(followUp) ?? [],
  ]
    .flat()
    .join(', ');
}

function recoveryCell({ recovery_s, noRecoveryIn_s, atLightLoad }: FailureMode): Cell {
  if (noRecoveryIn_s) return { text: `not seen in ${roughly(noRecoveryIn_s)}` };
  if (atLightLoad) return { text: 'not simulated', brief: '?' };
  if (recovery_s === undefined) return NONE;
  const { value, ciLow, ciHigh } = recovery_s;
  if (value === null) return { text: 'not in the run' };
  return {
    text: roughly(value),
    ...(ciLow !== null &&
      roughly(ciLow) !== roughly(ciHigh!) && { interval: joinedRange(roughly(ciLow), roughly(ciHigh!)) }),
  };
}

const HELD = { pass: 'held', fail: 'missed', inconclusive: 'undecided' };

/** Omits an interval whose ends are equal as printed. */
export function estimateCell(measured: Measured | undefined): Cell {
  const { interval, ...cell } = measuredCell(measured);
  return interval === undefined || interval === joinedRange(cell.text, cell.text)
    ? cell
    : { ...cell, interval };
}

const OBJECTIVE_COLUMNS_MAX = 2;

/** The bounded metrics that the errors and the latency of the clients do not show, such as a lag. Those that are missed most come first. */
function objectiveColumns({ objectives, failureModes, run }: Design): StudyColumn<FailureMode>[] {
  const clients = run.rows.flatMap(({ metric, of }) => (metric === 'errors' ? of : []));
  const resultOf = ({ expectations }: FailureMode, text: string) =>
    expectations.find((each) => each.text === text);
  const missesOf = (text: string) =>
    failureModes.filter((mode) => resultOf(mode, text)?.verdict === 'fail').length;
  return objectives
    .filter(({ text }) => {
      const metric = failureModes[0] && resultOf(failureModes[0], text)?.metric;
      return metric !== undefined && !clients.includes(metric.row.of);
    })
    .sort((a, b) => missesOf(b.text) - missesOf(a.text))
    .slice(0, OBJECTIVE_COLUMNS_MAX)
    .map(({ text, subject }) => ({
      head: right(/^p\d/.test(subject) ? subject : capital(subject), 7),
      cellOf: (mode) => estimateCell(resultOf(mode, text)?.metric),
    }));
}

const isOutage = ({ errors }: FailureMode): boolean => errors.value! > 0.99;

/** How long a fault lasts, unless it waits for a failover or was shortened. */
export const usualLengthOf = ({ failureModes }: Design): number =>
  Math.min(...failureModes.map((mode) => (mode.atLightLoad ?? mode).length_s));

function errorsCell(mode: FailureMode): Cell {
  const { errors, atLightLoad: light } = mode;
  // A reader takes a share such as 99.995 % for an availability.
  const cell = isOutage(mode)
    ? { text: formatShare(errors.value!) }
    : estimateCell({ ...errors, unit: 'ratio' });
  return light && light.errors > (errors.value ?? 0) + LIGHT_ERRORS_APART
    ? {
        ...cell,
        brief: cell.text,
        small: `but ${formatShare(light.errors)} in ${timeText(light.length_s)} at ${light.load}/s`,
      }
    : cell;
}

/** The errors at a light load are shown if they exceed those of a shortened fault by this much. */
const LIGHT_ERRORS_APART = 0.02;

export function failureTable(modes: readonly FailureMode[], design: Design): Table {
  const usual = usualLengthOf(design);
  const hasSeveralClients = new Set(design.failureModes.map(({ client }) => client)).size > 1;

  const columns: StudyColumn<FailureMode>[] = [
    {
      head: left('Failure', 10),
      cellOf: ({ text, length_s }) =>
        length_s === usual ? text : `${text} (${withUnitsJoined(timeText(length_s), '\u00a0')})`,
    },
    ...(hasSeveralClients
      ? [{ head: left('Worst hit', 2), cellOf: ({ client = '' }: FailureMode) => client }]
      : []),
    { head: right('Errors', 9), cellOf: errorsCell },
    { head: left('Main error', 1), cellOf: ({ error }) => error ?? NONE },
    {
      head: right('p99 latency', 6, { brief: 'p99' }),
      cellOf: (mode) => (isOutage(mode) ? NONE : estimateCell({ ...mode.p99_ms, unit: 'ms' })),
    },
    ...objectiveColumns(design),
    {
      head: right('SLO back after', 8, { brief: 'Back after' }),
      cellOf: recoveryCell,
    },
    {
      head: right('Work done', 5),
      cellOf: ({ goodput }) =>
        goodput
          ? {
              text: `${Math.round(100 * goodput.value!)} %`,
              small: `by ${goodput.of}`,
            }
          : NONE,
    },
    {
      head: right('Lost writes', 7),
      cellOf: ({ lostWrites }) =>
        lostWrites?.value === 0 ? 'none seen' : estimateCell(lostWrites && { ...lostWrites, unit: 'count' }),
    },
    {
      head: left('SLO', 9),
      cellOf: (mode) =>
        verdictCell(mode.verdict, {
          text: `${HELD[mode.verdict]}${mode.isScreened ? ' in one run' : ''}`,
          brief: HELD[mode.verdict],
          ...(mode.verdict !== 'pass' && { small: missedText(mode, design) }),
        }),
    },
  ];
  const isEmpty = (cell: Cell | string) => typeof cell !== 'string' && cell.text === NONE.text;
  return studyTable(
    modes,
    columns.filter(({ cellOf }) => !modes.map(cellOf).every(isEmpty)),
  );
}

/** The share of errors tells an outage from a lack of capacity. */
function partText({ kind, of, node, errors, atLightLoad }: FailureMode): string {
  const part = kind === 'zone lost' ? `zone ${of}` : kind === 'node lost' ? `${node} of ${of}` : of;
  // Requests may only have waited out a shortened fault.
  if (atLightLoad && atLightLoad.errors > (errors.value ?? 0) + LIGHT_ERRORS_APART) return part;
  return errors.value
    ? `${part} (${trimZeros(formatNumber(100 * errors.value, 2))} % errors)`
    : errors.value === 0
      ? `${part} (no errors)`
      : part;
}

/** Names the single points of failure and the hard dependencies, and folds the other rows. */
export function failureFindings(design: DesignResult): Remark[] {
  const { failureModes, missing, missedAnyway = [] } = design;
  const remark = (label: string, text: string) => ({ label, text: `${text}.` });
  const critical = (...kinds: readonly FailureMode['kind'][]) =>
    listed(
      failureModes
        .filter(({ kind, isCritical, isIdle }) => isCritical && !isIdle && kinds.includes(kind))
        .map(partText),
    ) || (missing.length > 0 ? 'none so far' : 'none');
  const folded = (label: string, modes: readonly FailureMode[]) =>
    modes.length === 0 ? [] : remark(label, modes.map(({ text }) => text).join('; '));
  return [
    missedAnyway.length === 0
      ? []
      : remark(
          'Missed without any failure',
          `${listed(missedAnyway.map((text) => wordsOf(design, text)))}. The times of recovery and the next two lines concern only the rest of the SLO`,
        ),
    remark('Single points of failure', critical('node lost', 'zone lost')),
    remark('Hard dependencies', critical('group unreachable')),
    folded(
      'Harmless',
      failureModes.filter(({ isHarmless, isScreened }) => isHarmless && !isScreened),
    ),
    folded(
      'No harm in one run',
      failureModes.filter(({ isHarmless, isScreened }) => isHarmless && isScreened),
    ),
    folded(
      'No effect in the model',
      failureModes.filter(({ isIdle }) => isIdle),
    ),
  ].flat();
}

export function worstFailureText(design: DesignResult): string {
  const harmful = harmfulOf(design);
  const worst = harmful[0];
  const { missedAnyway = [] } = design;
  const isNew = ({ text, verdict }: FailureMode['expectations'][number]) =>
    verdict === 'fail' && !missedAnyway.includes(text);
  const missing = harmful.filter(({ verdict, expectations }) =>
    missedAnyway.length === 0 ? verdict === 'fail' : expectations.some(isNew),
  ).length;
  const slo = missedAnyway.length === 0 ? 'the SLO' : 'the rest of the SLO';
  const { length } = design.failureModes;
  if (worst === undefined)
    return length === 0
      ? 'Not measured'
      : `None of the ${formatCount(length, 'simulated failure')} does harm${design.failureModes.some(({ isScreened }) => isScreened) ? ' in its runs' : ''}`;
  const { text, length_s, errors, client, goodput, lostWrites, recovery_s, expectations } = worst;
  const missed = expectations.find(isNew);
  const effects = [
    errors.value && `${failedShareText(errors.value)} requests of ${client} fail during that time`,
    !errors.value && goodput && `${goodput.of} does ${Math.round(100 * goodput.value!)} % of its usual work`,
    lostWrites?.value &&
      `${trimZeros(formatNumber(lostWrites.value, 2))} acknowledged writes are lost on average`,
    missed && !(errors.value && recovery_s) && `the design misses “${wordsOf(design, missed.text)}”`,
    recovery_s &&
      (recovery_s.value === null
        ? `${slo} does not hold again within the run`
        : `${slo} holds again ${roughly(recovery_s.value)} after the failure began`),
  ].filter((each) => typeof each === 'string');
  const others =
    worst === design.failureModes[0] ||
    worst.kind === 'group unreachable' ||
    !harmful.some(({ kind, verdict }) => kind === 'group unreachable' && verdict === 'fail')
      ? ''
      : ', which include outages of whole groups';
  const subject = text.replace(/ (\S+)$/, ' is $1');
  const count =
    missedAnyway.length > 0 && expectations.every((each) => missedAnyway.includes(each.text))
      ? 'The SLO is missed even without a failure'
      : `${capital(slo)} is missed in ${missing} of ${formatCount(length, 'simulated failure')}${others}`;
  return `If ${subject} for ${timeText(length_s)}, ${listed(effects) || `the SLO is ${HELD[worst.verdict]}`}${worst.isScreened ? ' (in one run)' : ''}. ${count}`;
}

/** A table with more rows than this needs a summary, and leaves the rest to the appendix. */
export const ROWS_SHOWN = 12;

/** Names the next failures after the worst one, and counts the critical parts, if the table is too long to read. */
export function otherFailuresText(design: DesignResult): string | undefined {
  const harmful = harmfulOf(design);
  if (harmful.length <= ROWS_SHOWN) return undefined;
  const next = mostHarmfulOf(harmful)
    .slice(1)
    .map(({ text, errors, isScreened }) =>
      errors.value
        ? `${text} (${metricText(errors.value, 'ratio')} errors${isScreened ? ' in one run' : ''})`
        : text,
    );
  const count = (...kinds: readonly FailureMode['kind'][]) =>
    harmful.filter(({ kind, isCritical }) => isCritical && kinds.includes(kind)).length;
  const points = count('node lost', 'zone lost');
  const groups = count('group unreachable');
  const found = `The simulations found ${points} single ${points === 1 ? 'point' : 'points'} of failure and ${groups} hard ${groups === 1 ? 'dependency' : 'dependencies'}`;
  return next.length === 0
    ? found
    : `The next most harmful ${next.length > 1 ? 'are' : 'is'} ${listed(next)}. ${found}`;
}

/** Says on what the rows of a large design rest. */
export function screeningTexts({ failureModes }: Design): string[] {
  const screened = failureModes.filter(({ isScreened }) => isScreened);
  const hasBrief = screened.some(({ atLightLoad }) => atLightLoad);
  if (screened.length === 0) return [];
  return [
    `The design is large, so ${screened.length} of the ${failureModes.length} rows rest on one run that missed the SLO by far, or met it with room to spare. They have no intervals, and were not tested with other seeds, at other times or with other values of unstated facts.`,
    ...(!hasBrief
      ? []
      : [
          `Where the SLO stayed missed throughout the whole failure at a light load, the run at the planned load had a shorter failure and no recovery. Such a row may understate the errors, and does not show whether the design recovers.`,
        ]),
  ];
}

/** A reader takes a share such as 99.995 % for an availability. */
function failedShareText(share: number): string {
  return share === 1 ? 'all' : share >= 0.95 ? 'nearly all' : `${metricText(share, 'ratio')} of the`;
}
