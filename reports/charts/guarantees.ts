/**
 * Draws a grid that shows which guarantees hold for each variant of a sweep.
 *
 * The text of a cell carries the same information as its colour. A cell with a violation names a seed that reproduces
 * it.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Finding } from '../../src/analysis/results/result.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { nameAxis } from './axes.js';
import { type CellRow, cells } from './cells.js';
import {
  type Block,
  counts,
  designsOf,
  type ExpectationGrid,
  expectationGrid,
  findingAt,
  type GridExpectation,
} from './expectation-grid.js';
import { frame, notDrawn, type Remarks, sentences } from './frame.js';
import { counted, listed, short, shortNames } from './text.js';
import { LABEL_SIZE, textWidth, WIDTH } from './theme.js';

/**
 * The cell colours. They are light enough for dark text, and distinguishable in greyscale, where violations are
 * darkest.
 */
const COLORS = { pass: '#d6ecf7', fail: '#f2a27a', inconclusive: '#f6e9a8', 'not checked': '#f1f1f1' };
const [CELL_MAX, CELL_MIN, ROW, NAME_MAX] = [64, 30, 21, 28];
const DESIGNS_MAX = 40;
const BLOCKS_MAX = 8;
const GAP = 18;

export const guarantees: Chart<SweepResult> = {
  name: 'guarantees',
  title: 'Guarantees',
  question: 'Which guarantee holds for which variant, under which conditions?',
  howToRead: (result) => {
    const { condition, expectations } = expectationGrid(result)!;
    const key = expectations.map(({ initials, name }) => `${initials} ${name}`).join(', ');
    return sentences(
      `Each row is a variant and each column a guarantee (${key}).`,
      condition !== '' && `There is one such table for each ${condition}.`,
      'A pale blue cell means that no run violated the guarantee, which is not a proof. An orange cell means a violation and shows the seed that reproduces it.',
    );
  },
  needs: 'expectations under observe',
  applies: (result) => expectationGrid(result) !== undefined,
  finding,
  spec,
};

/**
 * States the main finding, such as `All 6 guarantees hold for 3 of 16 variants for every condition: Raft, chain and
 * CRAQ`.
 */
function finding(result: SweepResult): string {
  const grid = expectationGrid(result)!;
  const all = designsOf(grid);
  const full = all.filter((name) => keepsAll(grid, name, ['pass']));
  // If a design is not checked against every expectation, only the expectations that were checked count.
  const keeping =
    full.length > 0 ? full : all.filter((name) => keepsAll(grid, name, ['pass', 'not checked']));
  const which =
    keeping.length > 0 && keeping.length <= 4 ? `: ${listed(keeping.map((name) => short(name, 40)))}` : '';
  const [only] = grid.expectations;
  const expectations =
    grid.expectations.length === 1
      ? `${only!.name} holds`
      : full.length === keeping.length
        ? `All ${grid.expectations.length} guarantees hold`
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
  const { expectations, condition } = grid;
  const designs = designsOf(grid).slice(0, DESIGNS_MAX);
  const names = shortNames(designs, NAME_MAX);
  const blocks = grid.blocks.slice(0, BLOCKS_MAX);
  const labels = names.reduce((max, name) => Math.max(max, textWidth(name, LABEL_SIZE)), 0);
  const columns = blocks.length > 1 ? 2 : 1;
  const room = (WIDTH + 100 - labels - (columns - 1) * GAP) / columns;
  const width = Math.max(CELL_MIN, Math.min(CELL_MAX, room / expectations.length));
  const noDecoration = { ticks: false, domain: false, grid: false };
  const view = (block: Block, place: number): Spec => {
    const axis = nameAxis('design', names, { ...noDecoration, labelOverlap: false });
    const encoding = {
      x: nameAxis(
        'expectation',
        expectations.map(({ initials }) => initials),
        { ...noDecoration, orient: 'top' },
      ),
      y: place % columns === 0 ? axis : { ...axis, axis: null },
    };
    const title = { text: `${condition}: ${block.title}`, anchor: 'middle', fontSize: 13, offset: 8 };
    return {
      ...(condition !== '' && { title }),
      width: Math.round(width * expectations.length),
      height: ROW * designs.length,
      layer: cells(rowsOf(block, expectations, designs, names, width), encoding, undefined, 1.5),
    };
  };
  const rows = blocks
    .map(view)
    .flatMap((_, i, views) => (i % columns === 0 ? [{ hconcat: views.slice(i, i + columns) }] : []));
  return frame(
    result,
    { title: finding(result), subtitle: remarks(grid, designs.length), notes: [keyOf(expectations)] },
    { vconcat: rows },
  );
}

function rowsOf(
  { lines }: Block,
  expectations: readonly GridExpectation[],
  designs: readonly string[],
  names: readonly string[],
  width: number,
): readonly CellRow[] {
  const rows = lines
    .filter(({ name }) => designs.includes(name))
    .flatMap(({ name, point }) =>
      expectations.map((expectation) => {
        const { finding: found = 'not checked', seeds = [] } = findingAt(point, expectation) ?? {};
        const design = names[designs.indexOf(name)]!;
        return {
          design,
          expectation: expectation.initials,
          finding: found,
          fill: COLORS[found],
          text: textOf(found, seeds[0]),
        };
      }),
    );
  const fits = rows.every(({ text }) => textWidth(text, 11) <= width - 2);
  return fits ? rows : rows.map((row) => ({ ...row, text: row.text.replace(/^seed /, '') }));
}

/** The text of a cell. For a violation, it names the run that shows it, such as `seed 3`. */
function textOf(finding: Finding, seed: string | undefined): string {
  if (finding === 'fail') return seed === undefined || seed.length > 4 ? 'no' : `seed ${seed}`;
  return { pass: 'pass', inconclusive: '?', 'not checked': '–' }[finding];
}

const keyOf = (expectations: readonly GridExpectation[]): string =>
  `${expectations
    .filter(({ initials, name }) => initials !== name)
    .map(({ initials, name }) => `${initials}: ${short(name, 40)}`)
    .join('; ')}.`;

function remarks(grid: ExpectationGrid, designs: number): Remarks {
  const found = counts(grid);
  return [
    'Orange cells: violated in the run with the seed shown.',
    found.has('inconclusive') && 'Yellow cells (?): the check was inconclusive.',
    found.has('not checked') && 'Grey cells (–): there was nothing to check.',
    notDrawn(designsOf(grid).length - designs, 'more variant'),
    notDrawn(grid.blocks.length - BLOCKS_MAX, 'more table'),
  ];
}
