/**
 * Charts the coverage of a hunt. Each cell shows how often a coverage condition was reached while a given kind of fault
 * was active.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ConditionCoverage, HuntResult } from '../../src/analysis/results/hunt.js';
import { nameAxis } from './axes.js';
import { type CellRow, cells, lightToDark } from './cells.js';
import { frame, sentences, stacked } from './frame.js';
import { counted, percent, short, shortNames } from './text.js';
import { LABEL_SIZE, textWidth, widestOf } from './theme.js';
import { contentWidth, isForPhone, widthBeside } from './width.js';

const NEVER = '#f1f1f1';
const ANY = 'any run';
const CELL_MAX = 92;
const CELL_MIN = 46;
/** On a phone, further kinds of faults go into grids below the first. */
const PHONE_COLUMNS = 4;
const ROW = 20;
const ROWS_MAX = 60;
/** Cells with at least this share are too dark for black text. */
const DARK = 0.6;

export const huntCoverage: Chart<HuntResult> = {
  name: 'hunt-coverage',
  title: 'Condition coverage by fault type',
  question: 'Which conditions did the hunt reach, and during which faults?',
  howToRead: ({ faults }) =>
    sentences(
      'Each row is a condition that some runs should reach. The first column is the share of all runs that reached it.',
      faults.length > 0 &&
        'Each other column covers the runs with one fault type and shows the share that reached the condition while such a fault was active.',
    ),
  needs: 'coverage conditions in the models',
  applies: ({ conditions, seeds }) => conditions.length > 0 && seeds.done > 0,
  finding,
  spec,
};

/** States the main finding, such as `9 of 11 conditions were reached in 1,000 runs`. */
function finding({ conditions, seeds }: HuntResult): string {
  const reached = conditions.filter((each) => each.seeds > 0).length;
  const all = counted(conditions.length, 'condition');
  const of = reached === conditions.length && reached > 1 ? `All ${all}` : `${reached} of ${all}`;
  return `${of} ${reached === 1 ? 'was' : 'were'} reached in ${counted(seeds.done, 'run')}`;
}

/** Builds one row per condition and kind of fault. The share is `null` if the condition was never reached. */
function rowsOf(
  shown: readonly ConditionCoverage[],
  names: readonly string[],
  result: HuntResult,
): CellRow[] {
  const { faults, seeds } = result;
  return shown.flatMap((each, i) =>
    [{ kind: ANY, drawn: seeds.done }, ...faults].map(({ kind: fault, drawn }) => {
      const runs = fault === ANY ? each.seeds : (each.during.find(({ kind }) => kind === fault)?.seeds ?? 0);
      const condition = names[i]!;
      if (runs === 0) return { condition, fault, share: null, text: '×', fill: NEVER };
      // The share cannot exceed 1 in a consistent result; the cap is only a safeguard.
      const share = Math.min(1, runs / Math.max(runs, drawn));
      return { condition, fault, share, text: percent(share), ...(share >= DARK && { ink: 'white' }) };
    }),
  );
}

/** If column headers are wider than their cells, they alternate between two lines or are rotated by 90 degrees. */
function headerLayout(kinds: readonly string[], cell: number): Spec {
  const widest = widestOf(kinds) + 4;
  if (widest <= cell) return {};
  if (widest > 2 * cell) return { labelAngle: -90, labelAlign: 'left', labelBaseline: 'middle' };
  const expr = `4 + ${LABEL_SIZE + 3} * (indexof(${JSON.stringify(kinds)}, datum.value) % 2)`;
  return { labelOverlap: false, labelPadding: { expr } };
}

function spec(result: HuntResult): Spec {
  const { scenario, version, seeds, conditions } = result;
  const shown = conditions.slice(0, ROWS_MAX);
  // The group is omitted if there is only one.
  const several = new Set(shown.map(({ group }) => group)).size > 1;
  const texts = shown.map(({ group, condition }) => (several ? `${group}: ${condition}` : condition));
  const kinds = [ANY, ...result.faults.map(({ kind }) => kind)];
  // The names get the room that the cells leave. A character is about 6.3 pixels wide.
  const names = shortNames(
    texts,
    Math.max(36, Math.floor((contentWidth() - 16 - CELL_MIN * kinds.length) / 6.3)),
  );
  const columns = Math.min(kinds.length, isForPhone() ? PHONE_COLUMNS : Infinity);
  const width = Math.min(
    Math.max(widthBeside(names), isForPhone() ? CELL_MIN * columns : 0),
    CELL_MAX * columns,
  );
  const rows = rowsOf(shown, names, result);
  const fits = rows.every(({ text }) => textWidth(text, LABEL_SIZE) <= width / columns - 2);
  const encodingOf = (own: readonly string[]) => ({
    x: nameAxis('fault', own, {
      title: 'while a fault of this kind was active',
      orient: 'top',
      ...headerLayout(kinds, width / columns),
    }),
    y: nameAxis('condition', names, { labelOverlap: false, grid: false, labelPadding: 6 }),
  });
  const color = lightToDark(
    'share',
    { domain: [0, 1] },
    { title: 'share of runs', format: '.0%', tickCount: 5 },
  );
  const drawn = fits ? rows : rows.map((row) => ({ ...row, text: row.share === null ? row.text : '' }));
  const grids = [...Map.groupBy(kinds, (_, i) => Math.floor(i / columns)).values()].map((own) => ({
    width: (width * own.length) / columns,
    height: ROW * shown.length,
    layer: cells(
      drawn.filter(({ fault }) => own.some((kind) => kind === fault)),
      encodingOf(own),
      fits ? { ...color, legend: null } : color,
    ),
  }));
  const rest = conditions.length - shown.length;
  return frame(
    { scenario, version, seeds: `${counted(seeds.done, 'run')} starting at seed ${short(seeds.first, 40)}` },
    {
      title: finding(result),
      subtitle: ['Each cell is the share of runs that reached the condition; × means that none did.'],
      notes: [rest > 0 && `${rest} more conditions are in the table.`],
    },
    stacked(grids, 'shared'),
  );
}
