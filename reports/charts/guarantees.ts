/**
 * Guarantees: one cell for each design, claim and condition that shows whether the claim holds.
 *
 * The text of a cell says the same as its colour; a violation names a seed that shows it.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Finding } from '../../src/analysis/results/result.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { nameAxis } from './axes.js';
import { type CellRow, cells } from './cells.js';
import { frame, notDrawn, type Remarks, sentences } from './frame.js';
import {
  type Block,
  type Claim,
  counts,
  designsOf,
  findingAt,
  type JudgedGrid,
  judgedGrid,
} from './judged-grid.js';
import { LABEL_SIZE, textWidth, WIDTH } from './theme.js';
import { counted, listed, short, shortNames } from './words.js';

/** Light enough for dark text, and distinguishable in greyscale, where violations are darkest. */
const COLORS = { holds: '#d6ecf7', violated: '#f2a27a', unknown: '#f6e9a8', 'not asked': '#f1f1f1' };
const [CELL_MAX, CELL_MIN, ROW, NAME_MAX] = [64, 30, 21, 28];
const DESIGNS_MAX = 40;
const BLOCKS_MAX = 8;
const GAP = 18;

export const guarantees: Chart<SweepResult> = {
  name: 'guarantees',
  title: 'Guarantees',
  question: 'Which guarantee holds for which variant, under which conditions?',
  howToRead: (result) => {
    const { condition, claims } = judgedGrid(result)!;
    const key = claims.map(({ initials, name }) => `${initials} ${name}`).join(', ');
    return sentences(
      `Each line is a variant, each column a guarantee (${key}).`,
      condition !== '' && `There is one such table for each ${condition}.`,
      'Pale blue cells hold in every run, which is no proof; orange ones are violated, and name a seed that shows it.',
    );
  },
  needs: 'claims in a section judge',
  applies: (result) => judgedGrid(result) !== undefined,
  finding,
  spec,
};

/** `All 6 guarantees hold for 3 of 16 variants whatever the condition: Raft, chain and CRAQ`. */
function finding(result: SweepResult): string {
  const grid = judgedGrid(result)!;
  const all = designsOf(grid);
  const full = all.filter((name) => keepsAll(grid, name, ['holds']));
  // If not every design is checked for all claims, only the checked ones count.
  const keeping = full.length > 0 ? full : all.filter((name) => keepsAll(grid, name, ['holds', 'not asked']));
  const which =
    keeping.length > 0 && keeping.length <= 4 ? `: ${listed(keeping.map((name) => short(name, 40)))}` : '';
  const [only] = grid.claims;
  const claims =
    grid.claims.length === 1
      ? `${only!.name} holds`
      : full.length === keeping.length
        ? `All ${grid.claims.length} guarantees hold`
        : 'All that is asked holds';
  const where = grid.condition === '' ? '' : ` whatever the ${grid.condition}`;
  return `${claims} for ${keeping.length} of ${counted(all.length, 'variant')}${where}${which}`;
}

/** Whether no claim of the design has another finding, and each point has one. */
function keepsAll({ blocks, claims }: JudgedGrid, name: string, kept: readonly Finding[]): boolean {
  const points = blocks.flatMap(({ lines }) => lines.filter((line) => line.name === name));
  return points.every(({ point }) => {
    const found = claims.map((claim) => findingAt(point, claim)?.finding ?? 'not asked');
    return found.includes('holds') && found.every((each) => kept.includes(each));
  });
}

function spec(result: SweepResult): Spec {
  const grid = judgedGrid(result)!;
  const { claims, condition } = grid;
  const designs = designsOf(grid).slice(0, DESIGNS_MAX);
  const names = shortNames(designs, NAME_MAX);
  const blocks = grid.blocks.slice(0, BLOCKS_MAX);
  const labels = names.reduce((max, name) => Math.max(max, textWidth(name, LABEL_SIZE)), 0);
  const columns = blocks.length > 1 ? 2 : 1;
  const room = (WIDTH + 100 - labels - (columns - 1) * GAP) / columns;
  const width = Math.max(CELL_MIN, Math.min(CELL_MAX, room / claims.length));
  const bare = { ticks: false, domain: false, grid: false };
  const view = (block: Block, place: number): Spec => {
    const axis = nameAxis('design', names, { ...bare, labelOverlap: false });
    const encoding = {
      x: nameAxis(
        'claim',
        claims.map(({ initials }) => initials),
        { ...bare, orient: 'top' },
      ),
      y: place % columns === 0 ? axis : { ...axis, axis: null },
    };
    const title = { text: `${condition}: ${block.title}`, anchor: 'middle', fontSize: 13, offset: 8 };
    return {
      ...(condition !== '' && { title }),
      width: Math.round(width * claims.length),
      height: ROW * designs.length,
      layer: cells(rowsOf(block, claims, designs, names, width), encoding, undefined, 1.5),
    };
  };
  const rows = blocks
    .map(view)
    .flatMap((_, i, views) => (i % columns === 0 ? [{ hconcat: views.slice(i, i + columns) }] : []));
  return frame(
    result,
    { title: finding(result), subtitle: remarks(grid, designs.length), key: [keyOf(claims)] },
    { vconcat: rows },
  );
}

function rowsOf(
  { lines }: Block,
  claims: readonly Claim[],
  designs: readonly string[],
  names: readonly string[],
  width: number,
): readonly CellRow[] {
  const rows = lines
    .filter(({ name }) => designs.includes(name))
    .flatMap(({ name, point }) =>
      claims.map((claim) => {
        const { finding: found = 'not asked', seeds = [] } = findingAt(point, claim) ?? {};
        const design = names[designs.indexOf(name)]!;
        return {
          design,
          claim: claim.initials,
          finding: found,
          fill: COLORS[found],
          text: textOf(found, seeds[0]),
        };
      }),
    );
  const fits = rows.every(({ text }) => textWidth(text, 11) <= width - 2);
  return fits ? rows : rows.map((row) => ({ ...row, text: row.text.replace(/^seed /, '') }));
}

/** `seed 3` for a violation: the run that shows it. */
function textOf(finding: Finding, seed: string | undefined): string {
  if (finding === 'violated') return seed === undefined || seed.length > 4 ? 'no' : `seed ${seed}`;
  return { holds: 'holds', unknown: '?', 'not asked': '–' }[finding];
}

const keyOf = (claims: readonly Claim[]): string =>
  `${claims
    .filter(({ initials, name }) => initials !== name)
    .map(({ initials, name }) => `${initials}: ${short(name, 40)}`)
    .join('; ')}.`;

function remarks(grid: JudgedGrid, designs: number): Remarks {
  const found = counts(grid);
  return [
    'Orange cells: violated, as in the run with that seed.',
    found.has('unknown') && 'Yellow, ?: unknown.',
    found.has('not asked') && 'Grey, –: there was nothing to judge.',
    notDrawn(designsOf(grid).length - designs, 'more variant'),
    notDrawn(grid.blocks.length - BLOCKS_MAX, 'more table'),
  ];
}
