/**
 * Draws a grid that shows which guarantees hold for each variant of a sweep.
 *
 * The text of a cell carries the same information as its colour. If there is room, a violation names a seed that
 * reproduces it.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Finding, InformationalResult } from '../../src/analysis/results/result.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { designsOf, type ExpectationGrid, expectationGrid, findingAt } from './expectation-grid.js';
import { frame, notDrawn, stacked } from './frame.js';
import { atPixels, colorKey, textsAt } from './pixels.js';
import { counted, listed, short, shortNames, wrap } from './text.js';
import { LABEL_SIZE, textWidth, widestOf } from './theme.js';
import { contentWidth, isForPhone } from './width.js';

/**
 * The cell colours. They are light enough for dark text, and distinguishable in greyscale, where violations are
 * darkest.
 */
const COLORS = { pass: '#d6ecf7', fail: '#f2a27a', inconclusive: '#f6e9a8', 'not checked': '#f1f1f1' };
const MEANINGS = {
  pass: 'no run violated it',
  fail: 'violated',
  inconclusive: 'inconclusive',
  'not checked': 'not checked',
};
/** From worst to best. */
const FINDINGS = ['fail', 'inconclusive', 'pass', 'not checked'] as const;
const SIGNS = { pass: '✓', fail: '✗', inconclusive: '?', 'not checked': '–' };
const CELL_MAX = 180;
const CELL_MIN = 18;
const ROW = 17;
const NAME_MAX = 30;
const GAP = 12;
const DESIGNS_MAX = 40;

export const guarantees: Chart<SweepResult> = {
  name: 'guarantees',
  title: 'Guarantees',
  question: 'Which guarantee holds for which variant, under which conditions?',
  howToRead: () =>
    'Each row is a variant and each column a guarantee. Passing every run is not a proof that a guarantee holds.',
  needs: 'expectations under observe',
  applies: (result) => expectationGrid(result) !== undefined,
  finding,
  spec,
};

/** States the main finding, such as `All 6 guarantees hold for 2 of 16 variants for every condition: Raft and chain`. */
function finding(result: SweepResult): string {
  const grid = expectationGrid(result)!;
  const all = designsOf(grid);
  const full = all.filter((name) => keepsAll(grid, name, ['pass']));
  // If a design is not checked against every expectation, only the expectations that were checked count.
  const keeping =
    full.length > 0 ? full : all.filter((name) => keepsAll(grid, name, ['pass', 'not checked']));
  const which =
    keeping.length > 0 && keeping.length <= 2 ? `: ${listed(keeping.map((name) => short(name, 40)))}` : '';
  const [only] = grid.expectations;
  const expectations =
    grid.expectations.length === 1
      ? `${only!.name} holds`
      : full.length === keeping.length
        ? `${grid.expectations.length === 2 ? 'Both' : `All ${grid.expectations.length}`} guarantees hold`
        : 'All checked guarantees hold';
  const where = grid.condition === '' ? '' : ` for every ${grid.condition}`;
  return `${expectations} for ${keeping.length} of ${counted(all.length, 'variant')}${where}${which}`;
}

/** Whether a variant passes at least one expectation at every point, and has no results other than those in `kept`. */
function keepsAll(
  { blocks, expectations }: ExpectationGrid,
  name: string,
  kept: readonly Finding[],
): boolean {
  const points = blocks.flatMap(({ lines }) => lines.filter((line) => line.name === name));
  return points.every(({ point }) => {
    const found = expectations.map((expectation) => findingAt(point, expectation)?.finding ?? 'not checked');
    return found.includes('pass') && found.every((each) => kept.includes(each));
  });
}

function spec(result: SweepResult): Spec {
  const grid = expectationGrid(result)!;
  const { blocks, expectations, condition } = grid;
  const designs = designsOf(grid).slice(0, DESIGNS_MAX);
  const left = Math.ceil(widestOf(shortNames(designs, NAME_MAX))) + GAP;
  const cellOf = (tables: number) =>
    Math.min(CELL_MAX, Math.floor(((contentWidth() - left + GAP) / tables - GAP) / expectations.length));
  // If the tables of the conditions do not fit side by side, merge them and identify each condition by a letter.
  const isMerged = blocks.length > 1 && cellOf(blocks.length) < CELL_MIN;
  const initials = blocks.map(({ title }) => title.slice(0, 1).toUpperCase());
  const letters = new Set(initials).size === blocks.length ? initials : blocks.map((_, i) => `${i + 1}`);
  const tables = (isMerged ? [blocks] : blocks.map((block) => [block])).map(
    (own): Table => ({
      title: isMerged ? '' : own[0]!.title,
      rows: designs.map((name) =>
        expectations.map((expectation) =>
          mergedCell(
            own
              .map(({ lines }) => lines.find((line) => line.name === name))
              .map((line) => line && findingAt(line.point, expectation)),
            letters,
          ),
        ),
      ),
    }),
  );
  const key = FINDINGS.filter((each) =>
    tables.some(({ rows }) => rows.flat().some(({ found }) => found === each)),
  ).map((each) => ({ text: MEANINGS[each], color: COLORS[each] }));
  const subtitle = [
    isMerged &&
      `A violation names its ${condition}: ${blocks.map(({ title }, i) => `${letters[i]} ${title}`).join(', ')}.`,
  ];
  const notes = [notDrawn(designsOf(grid).length - designs.length, 'more variant')];
  const legend = { width: 1, height: 8, view: { stroke: null }, layer: colorKey(key, 0, 2) };
  const cell = cellOf(tables.length);
  const body = draw(tables, expectations, designs, left, isForPhone() ? Math.max(CELL_MIN, cell) : cell);
  return frame(result, { title: finding(result), subtitle, notes }, stacked([body, legend]));
}

interface Table {
  readonly title: string;
  /** The cells of each design. `text` replaces the sign of the finding if it fits. */
  readonly rows: readonly (readonly { readonly found: Finding; readonly text?: string }[])[];
}

/**
 * A cell with the worst finding across the conditions. For a violation, it adds the seed or the affected conditions.
 */
function mergedCell(all: readonly (InformationalResult | undefined)[], letters: readonly string[]) {
  const found = FINDINGS.find((each) => all.some((one) => one?.finding === each)) ?? 'not checked';
  if (found !== 'fail') return { found };
  if (all.length > 1 && all.every((one) => one?.finding === 'fail')) return { found, text: 'all' };
  if (all.length > 1) return { found, text: letters.filter((_, i) => all[i]?.finding === 'fail').join(' ') };
  const [seed] = all[0]!.seeds;
  return seed === undefined ? { found } : { found, text: `${SIGNS.fail} seed ${seed}` };
}

/**
 * Draws the tables side by side. The guarantees are named below the cells, and the names are rotated if they do not
 * fit.
 */
function draw(
  blocks: readonly Table[],
  expectations: ExpectationGrid['expectations'],
  designs: readonly string[],
  left: number,
  cell: number,
): Spec {
  const width = cell * expectations.length;
  const start = (block: number) => left + block * (width + GAP);
  const bottom = ROW * designs.length;
  const fits = (text: string) => textWidth(text, LABEL_SIZE) < cell;
  const cells = blocks.flatMap(({ rows }, block) =>
    rows.flatMap((row, line) =>
      row.map(({ found, text = SIGNS[found] }, i) => ({
        x: start(block) + i * cell,
        y: ROW * line,
        color: COLORS[found],
        label: fits(text) ? text : SIGNS[found],
      })),
    ),
  );
  const names = shortNames(
    expectations.map(({ name }) => name),
    36,
  );
  const wrapped = (name: string) =>
    wrap(name, Math.max(cell / 7, ...name.split(' ').map(({ length }) => length)));
  const isTurned = names.some((name) => wrapped(name).length > 2 || widestOf(name.split(' ')) > cell - 6);
  const headings = blocks.flatMap((_, block) =>
    names.flatMap((name, i) =>
      (isTurned ? [name] : wrapped(name)).map((text, line) => ({
        text,
        x: start(block) + (i + 0.5) * cell,
        y: bottom + (isTurned ? 5 : 11 + 14 * line),
      })),
    ),
  );
  const titles = blocks.flatMap(({ title }, block) =>
    wrap(title, Math.floor((width + GAP) / 7.6))
      .slice(0, 3)
      .map((text, line, all) => ({ text, x: start(block) + width / 2, y: 5 - 15 * (all.length - line) })),
  );
  const layer = [
    ...atPixels(
      cells.map(({ x, y, color }) => ({ x, y, x2: x + cell, y2: y + ROW, color })),
      { type: 'rect' },
    ),
    ...textsAt(
      cells.map(({ x, y, label }) => ({ x: x + cell / 2, y: y + ROW / 2, text: label })),
      { align: 'center' },
    ),
    ...textsAt(shortNames(designs, NAME_MAX).map((text, i) => ({ text, x: 0, y: (i + 0.5) * ROW }))),
    ...textsAt(headings, isTurned ? { align: 'right', angle: cell < 30 ? 315 : 330 } : { align: 'center' }),
    ...textsAt(titles, { align: 'center', fontWeight: 'bold' }),
  ];
  return { width: start(blocks.length) - GAP, height: bottom, view: { stroke: null }, layer };
}
