/** Builds the tables of a hunt for reports and CI: conditions, fault types, past failures and inconclusive runs. */
import { conditionName, formatCount, formatRatio } from '../../src/analysis/format.js';
import type { ConditionCoverage, HuntResult } from '../../src/analysis/results/hunt.js';
import { firstFew } from '../../src/kernel/text.js';
import { pastFailureText } from '../reason-text.js';
import { hitText, lengthsText, lengthText, seedList, unchecked } from './hunt-text.js';
import { type Block, type Cell, capped, left, only, paragraph, right, table, verdictCell } from './page.js';

const ROWS_MAX = 200;

/** Builds the table of coverage conditions, sorted from the least to the most often reached. */
export function conditionBlocks({ conditions, required, seeds }: HuntResult): Block[] {
  if (conditions.length === 0) return [];
  const needed = new Set(required.map(({ condition }) => condition));
  const reached = conditions.filter((each) => each.seeds > 0).length;
  const rows = conditions
    .toSorted((a, b) => a.seeds - b.seeds)
    .map((each) => {
      const name = conditionName(each);
      return [
        { text: name, ...(needed.has(name) && { small: '(required)' }) },
        each.seeds === 0
          ? verdictCell(needed.has(name) ? 'fail' : 'inconclusive', { text: 'never' })
          : reachedCell(each.seeds, seeds.done),
        each.first ?? '–',
        { text: duringText(each, each.during.length), brief: duringText(each, DURING_MAX) },
      ];
    });
  const all = table(
    ['Condition', right('Reached in', 10), left('First seed', 0), 'While a fault was active'],
    rows,
  );
  return [
    ...only('pages', capped(all, ROWS_MAX)),
    // The terminal table omits unreached conditions, because the warnings list them.
    ...only('terminal', [{ ...all, rows: all.rows.slice(rows.length - reached) }]),
  ];
}

function reachedCell(runs: number, of: number): Cell {
  const share = formatRatio(runs / of);
  return { text: share, brief: share, small: `(${formatCount(runs, 'run')})` };
}

/** Maximum number of fault types that a terminal lists for a condition. */
const DURING_MAX = 2;

/** Lists the kinds of fault during which a condition was most often reached, and counts the remaining kinds. */
function duringText({ during }: ConditionCoverage, max: number): string {
  const kinds = during
    .toSorted((a, b) => b.seeds - a.seeds || (a.kind < b.kind ? -1 : 1))
    .map(({ kind, seeds }) => `${kind} (${formatCount(seeds)})`);
  return firstFew(kinds, max) || '–';
}

/** Builds the table of required conditions that the main table lacks, such as those tied to a fault type. */
export function requiredBlocks({ required, conditions }: HuntResult): Block[] {
  const known = new Set(conditions.map(conditionName));
  const rows = required
    .filter(({ condition }) => !known.has(condition))
    .map(({ condition, seeds }) => [
      condition,
      seeds === 0 ? verdictCell('fail', { text: 'never' }) : formatCount(seeds, 'run'),
    ]);
  return capped(table(['Required', right('Reached in')], rows), ROWS_MAX);
}

export function faultBlocks(result: HuntResult): Block[] {
  const { faults } = result;
  if (faults.length === 0) return [paragraph('No faults were injected.')];
  const rows = faults.map((fault) => [
    fault.kind,
    formatCount(fault.count),
    lengthText(fault.longest_s),
    fault.hit === 0 ? verdictCell('inconclusive', { text: hitText(fault) }) : hitText(fault),
  ]);
  const numbers = ['Injected', 'Longest', 'Hit a node in'].map((title) => right(title));
  const lengths = lengthsText(result);
  return [table(['Fault type', ...numbers], rows), ...(lengths === undefined ? [] : [paragraph(lengths)])];
}

export function regressionBlocks({ regressions }: HuntResult): Block[] {
  const rows = regressions.map((past) => [past.file, verdictCell(past.verdict), pastFailureText(past) ?? '']);
  return capped(table(['Past failure', 'Verdict', 'Reason'], rows), ROWS_MAX);
}

/** The table of inconclusive runs, with one line per cause. */
export function unknownBlocks(result: HuntResult): Block[] {
  const rows = unchecked(result).map(({ why, seeds }) => [why, formatCount(seeds.length), seedList(seeds)]);
  return capped(table(['Reason', right('Runs'), 'Seeds'], rows), ROWS_MAX);
}
