/**
 * Draws a grid that shows which guarantees hold for each variant of a sweep.
 *
 * The text of a cell carries the same information as its colour. If there is room, a violation names a seed that
 * reproduces it.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Finding } from '../../src/analysis/results/result.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { counts, designsOf, type ExpectationGrid, expectationGrid, findingAt } from './expectation-grid.js';
import { frame, notDrawn, stacked } from './frame.js';
import { atPixels, colorKey, textsAt } from './pixels.js';
import { counted, listed, short, shortNames, wrap } from './text.js';
import { CHART_WIDTH, LABEL_SIZE, PADDING, textWidth, widestOf } from './theme.js';

/**
 * The cell colours. They are light enough for dark text, and distinguishable in greyscale, where violations are
 * darkest.
 */
const COLORS = { pass: '#d6ecf7', fail: '#f2a27a', inconclusive: '#f6e9a8', 'not checked': '#f1f1f1' };
const MEANINGS = { pass: 'no run violated it', fail: 'violated', inconclusive: 'inconclusive', 'not checked': 'not checked' };
const SIGNS = { pass: '✓', fail: '✗', inconclusive: '?', 'not checked': '–' };
const [CELL_MAX, CELL_MIN, ROW, NAME_MAX, GAP] = [150, 14, 18, 30, 12];
const DESIGNS_MAX = 40;
const BLOCKS_MAX = 8;

export const guarantees: Chart<SweepResult> = {
  name: 'guarantees',
  title: 'Guarantees',
  question: 'Which guarantee holds for which variant, under which conditions?',
  howToRead: () =>
    'Each row is a variant and each column a guarantee. That no run violated a guarantee is not a proof that it holds.',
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
  const designs = designsOf(grid).slice(0, DESIGNS_MAX);
  const blocks = grid.blocks.slice(0, BLOCKS_MAX);
  const left = Math.ceil(widestOf(shortNames(designs, NAME_MAX))) + GAP;
  const room = CHART_WIDTH - 2 * PADDING - left + GAP;
  const fitting = Math.max(1, Math.floor(room / (CELL_MIN * grid.expectations.length + GAP)));
  const tables = Math.ceil(blocks.length / fitting);
  const across = Math.ceil(blocks.length / tables);
  const cell = Math.min(CELL_MAX, Math.floor((room / across - GAP) / grid.expectations.length));
  const panels = Array.from({ length: tables }, (_, i) =>
    table({ ...grid, blocks: blocks.slice(i * across, (i + 1) * across) }, designs, left, cell),
  );
  const found = counts(grid);
  const key = (['pass', 'fail', 'inconclusive', 'not checked'] as const)
    .filter((each) => found.has(each))
    .map((each) => ({ text: MEANINGS[each], color: COLORS[each] }));
  const notes = [
    notDrawn(designsOf(grid).length - designs.length, 'more variant'),
    notDrawn(grid.blocks.length - blocks.length, 'more table'),
  ];
  const legend = { width: 1, height: 8, view: { stroke: null }, layer: colorKey(key, 0, 2) };
  return frame(result, { title: finding(result), subtitle: [], notes }, stacked([...panels, legend]));
}

/** Draws the blocks side by side. The names of the guarantees stand below the cells, turned if they do not fit. */
function table({ blocks, expectations }: ExpectationGrid, designs: readonly string[], left: number, cell: number): Spec {
  const width = cell * expectations.length;
  const start = (block: number) => left + block * (width + GAP);
  const bottom = ROW * designs.length;
  const cells = blocks.flatMap(({ lines }, block) =>
    lines
      .filter(({ name }) => designs.includes(name))
      .flatMap(({ name, point }) =>
        expectations.map((expectation, i) => {
          const { finding: found = 'not checked', seeds: [seed] = [] } = findingAt(point, expectation) ?? {};
          const named = `${SIGNS.fail} seed ${seed}`;
          const isNamed = found === 'fail' && seed !== undefined && textWidth(named, LABEL_SIZE) < cell;
          const [x, y] = [start(block) + i * cell, ROW * designs.indexOf(name)];
          return { x, y, color: COLORS[found], label: isNamed ? named : SIGNS[found] };
        }),
      ),
  );
  const names = shortNames(expectations.map(({ name }) => name), 36);
  const isTurned = names.some((name) => wrap(name, cell / 7).length > 2 || widestOf(name.split(' ')) > cell - 6);
  const headings = blocks.flatMap((_, block) =>
    names.flatMap((name, i) =>
      (isTurned ? [name] : wrap(name, cell / 7)).map((text, line) => ({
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
    ...atPixels(cells.map(({ x, y, color }) => ({ x, y, x2: x + cell, y2: y + ROW, color })), { type: 'rect' }),
    ...textsAt(cells.map(({ x, y, label }) => ({ x: x + cell / 2, y: y + ROW / 2, text: label })), { align: 'center' }),
    ...textsAt(shortNames(designs, NAME_MAX).map((text, i) => ({ text, x: 0, y: (i + 0.5) * ROW }))),
    ...textsAt(headings, isTurned ? { align: 'right', angle: cell < 18 ? 290 : 315 } : { align: 'center' }),
    ...textsAt(titles, { align: 'center', fontWeight: 'bold' }),
  ];
  return { width: start(blocks.length) - GAP, height: bottom, view: { stroke: null }, layer };
}
