/**
 * Tables of judged claims in a sweep: an overview of where each design violates a claim, and one table for each
 * condition, with costs. On a terminal, findings are abbreviated.
 */

import type { JudgedResult } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { findingAt, type Block as GridBlock, type JudgedGrid, judgedGrid } from '../charts/judged-grid.js';
import { measuredCell } from './figure-cells.js';
import { type Block, type Cell, findingCell, left, note, only, right, table } from './page.js';
import { costsOf, type PointFigure } from './sweep-figures.js';

const NOT_ASKED = { finding: 'not asked', seeds: [] } as const;
const SIGNS = { holds: '✓', violated: '✗', unknown: '?', 'not asked': '–' };

const key = ({ claims }: JudgedGrid): string =>
  `${claims.map(({ initials, text }) => `${initials}: ${text}`).join('; ')}. ✓: no run broke it; ✗3: violated, as in the run with seed 3; ?: unknown; –: nothing to judge.`;

export function judgedTables(result: SweepResult): Block[] {
  const grid = judgedGrid(result);
  if (grid === undefined) return [];
  const costs = costsOf(result);
  const each = grid.blocks.map((block): Block => {
    const summary = `${grid.condition}: ${block.title}`;
    return { kind: 'details', summary, blocks: [blockTable(grid, block, costs)] };
  });
  const text = `Violated: at least one run shows it, and the seed names one. Holds: no run of ${result.seeds.length} broke it, which is no proof. Not asked: there was nothing to judge.`;
  // How to reproduce a violation, and its reason.
  const replay = result.points.flatMap(({ judged }) => judged.flatMap((one) => one.replay ?? []))[0];
  return [
    { kind: 'heading', text: 'Judged', id: 'judged' },
    note(key(grid), 'terminal'),
    ...(each.length > 1
      ? [...only('pages', [overview(grid, costs)]), ...each]
      : [blockTable(grid, grid.blocks[0]!, costs)]),
    note(text, 'pages'),
    ...(replay === undefined ? [] : [{ kind: 'code', about: 'See a violation', text: replay } as const]),
  ];
}

/** One line per design; cells name the conditions in which a claim does not hold. */
function overview(grid: JudgedGrid, costs: readonly PointFigure[]): Block {
  const { blocks, claims, design } = grid;
  const first = blocks[0]!;
  const rows = first.lines.map(({ name }) => {
    const points = blocks.map(({ title, lines }) => ({
      title,
      point: lines.find((line) => line.name === name)?.point,
    }));
    const found = claims.map((claim) =>
      worstCell(
        points.map(({ title, point }) => ({ title, found: (point && findingAt(point, claim)) ?? NOT_ASKED })),
      ),
    );
    return [name, ...found, ...costs.map((figure) => costCell(figure, points))];
  });
  const columns = [
    design,
    ...claims.map((claim) => claim.name),
    ...costs.map(({ title }) => right(isTime(title) ? `${title}, ${first.title}` : `least ${title}`)),
  ];
  return table(columns, rows);
}

interface Found {
  readonly title: string;
  readonly found: Pick<JudgedResult, 'finding' | 'seeds'>;
}

/** The worst finding for a claim over several conditions, and the conditions that have it. */
function worstCell(all: readonly Found[]): Cell {
  const violated = all.filter(({ found }) => found.finding === 'violated');
  const others = violated.length > 0 ? violated : all.filter(({ found }) => found.finding !== 'holds');
  const [first] = others;
  if (first === undefined) return findingCell({ finding: 'holds', seeds: [] });
  const everywhere = others.length === all.length;
  const where = everywhere ? 'always' : others.map(({ title }) => title).join(', ');
  const { seeds } = first.found;
  if (violated.length > 0)
    return { ...findingCell(first.found), small: `(${where}; seed ${seeds[0] ?? '?'})` };
  return { ...findingCell(first.found), ...(!everywhere && { small: `(${where})` }) };
}

const isTime = (title: string): boolean => title !== 'answered';

/** For a time, the value in the first condition; for a share, the worst of all and its condition. */
function costCell(
  { title, rowOf }: PointFigure,
  points: readonly { readonly title: string; readonly point: SweepPoint | undefined }[],
): Cell {
  const titled = points.map((each) => ({ title: each.title, row: each.point && rowOf(each.point) }));
  if (isTime(title)) return bare(titled[0]?.row);
  const [least] = titled
    .filter(({ row }) => row?.value != null)
    .sort((a, b) => a.row!.value! - b.row!.value!);
  const { text } = bare(least?.row);
  return { text, ...(least !== undefined && least.row!.value !== 1 && { small: `(${least.title})` }) };
}

/** Without the interval, which the detailed tables have. */
function bare(row: ReturnType<PointFigure['rowOf']>): Cell {
  return measuredCell(row && { ...row, ciLow: null, ciHigh: null });
}

function blockTable(
  { claims, design }: JudgedGrid,
  { lines }: GridBlock,
  costs: readonly PointFigure[],
): Block {
  const columns = [
    design,
    ...claims.map(({ name, initials }) => left(name, 10, { brief: initials })),
    ...costs.map(({ title, weight }) => right(title, weight)),
  ];
  const rows = lines.map(({ name, point }) => [
    name,
    ...claims.map((claim) => {
      const found = findingAt(point, claim) ?? NOT_ASKED;
      const seed = found.finding === 'violated' ? (found.seeds[0] ?? '') : '';
      return { ...findingCell(found), brief: `${SIGNS[found.finding]}${seed}` };
    }),
    ...costs.map(({ rowOf }) => measuredCell(rowOf(point))),
  ]);
  return table(columns, rows);
}
