/** Writes the Markdown comment of a pull request: the verdicts, and then each scenario's changes and moved metrics. */
import type { Result } from '../../../src/analysis/results/result.js';
import { isRowOf } from '../../../src/analysis/results/subject.js';
import type { ComparedRow, ComparisonResult } from '../../../src/analysis/results/sweep.js';
import { type Verdict, worst } from '../../../src/analysis/verdict.js';
import { short } from '../../../src/kernel/text.js';
import {
  comparedName,
  isShown,
  mainRow,
  roughValuesText,
  sideText,
  signed,
  signedRange,
  undecidedDifferenceTexts,
} from '../../charts/comparison-text.js';
import { counted } from '../../charts/text.js';
import { reasonText } from '../../reason-text.js';
import { busiestLike, isKey } from '../comparison-page.js';
import { escapeMarkdown, writeBlocks } from '../markdown.js';
import { type Block, capped, note, paragraph, right, table } from '../page.js';

/** A value of a scenario that was changed, added or removed. */
export interface ChangedValue {
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** What a change does to one scenario. */
export type Effect = { readonly file: string } & (
  | { readonly kind: 'unchanged' | 'removed' | 'unfinished' }
  | { readonly kind: 'invalid'; readonly message: string }
  /** The base has no such scenario, or one that cannot be loaded. */
  | { readonly kind: 'new' | 'repaired'; readonly result: Result }
  | {
      readonly kind: 'changed';
      readonly result: ComparisonResult;
      readonly values: readonly ChangedValue[];
      /** The files of data and code whose contents differ. */
      readonly files: readonly string[];
    }
);

export interface PullRequest {
  readonly ref: string;
  readonly commit: string;
  /** The overrides of both sides. */
  readonly settings: readonly string[];
  readonly effects: readonly Effect[];
}

/** GitHub refuses a comment of more than 65,536 characters. */
const LENGTH_MAX = 60_000;
const SCENARIOS_MAX = 50;
const ROWS_MAX = 20;
const REASONS_MAX = 10;
const CELL_MAX = 120;
const MESSAGE_MAX = 2000;

/** The verdict of a scenario after the change. A failure of the base does not count, so that its repair passes. */
export function verdictAfter(effect: Effect): Verdict {
  if (effect.kind === 'changed') return effect.result.b.verdict;
  if (effect.kind === 'new' || effect.kind === 'repaired') return effect.result.verdict;
  return effect.kind === 'invalid' ? 'fail' : effect.kind === 'unfinished' ? 'inconclusive' : 'pass';
}

export function commentOf({ ref, commit, settings, effects }: PullRequest): string {
  const order = (each: Effect) => ['fail', 'inconclusive', 'pass'].indexOf(verdictAfter(each));
  const changed = effects.filter(({ kind }) => kind !== 'unchanged').sort((a, b) => order(a) - order(b));
  const skipped = effects.length - changed.length;
  const verdict =
    changed.length === 0 ? 'no scenario has changed' : worst(changed.map(verdictAfter)).toUpperCase();
  const basis = [
    `Compared with ${ref} at ${commit}${settings.length > 0 ? `, with ${settings.join(', ')} on both sides` : ''}.`,
    ...(skipped > 0 ? [`Skipped ${counted(skipped, 'unchanged scenario')}.`] : []),
  ];
  const rows = changed.map((each) => [short(each.file, CELL_MAX), ...verdictCells(each)]);
  const head = writeBlocks([
    ...capped(table(['Scenario', 'Before', 'After'], rows), SCENARIOS_MAX),
    paragraph(short(basis.join(' '), MESSAGE_MAX)),
  ]);
  let room = LENGTH_MAX - head.length;
  const sections = changed.flatMap((each) => sectionOf(each) ?? []);
  const kept = sections.filter(({ length }) => {
    if (length > room) return false;
    room -= length + 2;
    return true;
  });
  const omitted = sections.length - kept.length;
  const end =
    omitted > 0
      ? [writeBlocks([note(`There is no room for the details of ${counted(omitted, 'scenario')}.`)])]
      : [];
  return `${[`## Foretell: ${verdict}`, head, ...kept, ...end].join('\n\n')}\n`;
}

function verdictCells(effect: Effect) {
  const cell = (verdict: Verdict) => ({ text: verdict.toUpperCase(), verdict });
  switch (effect.kind) {
    case 'changed':
      return [effect.result.a.verdict.toUpperCase(), cell(effect.result.b.verdict)];
    case 'new':
    case 'repaired':
      return [effect.kind === 'new' ? 'absent' : 'cannot be loaded', cell(effect.result.verdict)];
    case 'removed':
      return ['present', 'removed: its expectations are no longer checked'];
    case 'invalid':
      return ['', { ...cell('fail'), text: 'ERROR' }];
    default:
      return ['', { ...cell('inconclusive'), small: '(not finished)' }];
  }
}

function sectionOf(effect: Effect): string | undefined {
  const blocks = detailsOf(effect);
  return blocks.length === 0 ? undefined : `### ${escapeMarkdown(effect.file)}\n\n${writeBlocks(blocks)}`;
}

function detailsOf(effect: Effect): readonly Block[] {
  if (effect.kind === 'invalid') return [{ kind: 'code', text: short(effect.message.trim(), MESSAGE_MAX) }];
  if (effect.kind === 'new' || effect.kind === 'repaired') return reasonsOf(effect.result);
  if (effect.kind !== 'changed') return [];
  const { result, values, files } = effect;
  const text = (value: string | undefined) => (value === undefined ? '–' : short(value, CELL_MAX));
  const changes = [
    ...files.map((file) => [text(file), '', 'changed']),
    ...values.map(({ path, before, after }) => [text(path), text(before), text(after)]),
  ];
  return [
    ...reasonsOf(result.b),
    ...(changes.length === 0
      ? [paragraph('Only the order of the definitions has changed.')]
      : capped(table(['Change', 'Before', 'After'], changes), ROWS_MAX)),
    ...metricsOf(result),
    { kind: 'code', text: short(result.rerun, MESSAGE_MAX) },
  ];
}

/** Why a scenario does not pass. The reason of a failed bound has its value. */
function reasonsOf({ verdict, reasons }: Pick<Result, 'verdict' | 'reasons'>): readonly Block[] {
  if (verdict === 'pass' || reasons.length === 0) return [];
  const texts = reasons.slice(0, REASONS_MAX).map((each) => short(reasonText(each), MESSAGE_MAX));
  const more = reasons.length > REASONS_MAX ? [`and ${reasons.length - REASONS_MAX} more`] : [];
  return [
    paragraph(verdict === 'fail' ? 'Fails after the change:' : 'Inconclusive after the change:'),
    { kind: 'list', texts: [...texts, ...more] },
  ];
}

function metricsOf(result: ComparisonResult): readonly Block[] {
  const rows = movedRows(result);
  const columns = ['Metric', ...['Before', 'After', 'Difference (95 % interval)'].map((each) => right(each))];
  const body = rows.map((row) => [
    comparedName(row),
    sideText(row, 'a'),
    sideText(row, 'b'),
    differenceText(row),
  ]);
  const none =
    result.seeds.length > 1
      ? `No metric moved significantly in ${result.seeds.length} pairs of runs.`
      : 'One pair of runs cannot show whether a metric moved.';
  const rough = roughValuesText({ ...result, rows }, { a: 'before the change', b: 'after the change' });
  const doubts = undecidedDifferenceTexts(result, 'before and after the change');
  return [
    ...(rows.length === 0 ? [paragraph(none)] : capped(table(columns, body), ROWS_MAX)),
    ...(rough === undefined ? [] : [note(`${rough.text}.`)]),
    ...doubts.slice(0, REASONS_MAX).map((text) => note(`Undecided: ${text}.`)),
  ];
}

/** The bounded metrics that moved or fail, then the clients' main metrics, costs and utilisations that moved. */
function movedRows(result: ComparisonResult): readonly ComparedRow[] {
  const { rows, a, b } = result;
  const hasMoved = (row: ComparedRow) =>
    isShown(row) || (row.a_missing === 'growing') !== (row.b_missing === 'growing');
  const bounded = [...b.expectations, ...a.expectations].flatMap(({ metric, verdict }) => {
    const row = metric && rows.find((each) => isRowOf(metric, each));
    return row && (hasMoved(row) || verdict === 'fail') ? row : [];
  });
  const main = mainRow(result);
  const key = rows.filter((row) => isKey(row, rows, main));
  return [
    ...new Set([
      ...bounded,
      ...key
        .filter(hasMoved)
        .map((row) => busiestLike(row, key))
        .filter(hasMoved),
    ]),
  ];
}

function differenceText({ difference, ciLow, ciHigh, unit }: ComparedRow): string {
  if (difference === null) return '–';
  const interval = ciLow === null || ciHigh === null ? '' : ` (${signedRange(ciLow, ciHigh, unit)})`;
  return signed(difference, unit) + interval;
}
