/**
 * Builds the tables of a sweep's `observe` expectations. An overview shows which variants violate each expectation. One
 * further table per value of the last swept parameter adds the latency and the success rate.
 */

import type { InformationalResult } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import {
  type ExpectationGrid,
  expectationGrid,
  findingAt,
  type Block as GridBlock,
} from '../charts/expectation-grid.js';
import { measuredCell } from './metric-cells.js';
import { type Block, type Cell, findingCell, left, note, only, right, table } from './page.js';
import { costsOf, type PointMetric } from './sweep-metrics.js';

const NOT_CHECKED = { finding: 'not checked', seeds: [] } as const;
const SIGNS = { pass: '✓', fail: '✗', inconclusive: '?', 'not checked': '–' };

const key = ({ expectations }: ExpectationGrid): string =>
  `${expectations.map(({ initials, text }) => `${initials}: ${text}`).join('; ')}. ✓: no violation found; ✗3: violated in the run with seed 3; ?: inconclusive; –: nothing to check.`;

export function informationalTables(result: SweepResult): Block[] {
  const grid = expectationGrid(result);
  if (grid === undefined) return [];
  const costs = costsOf(result);
  const each = grid.blocks.map((block): Block => {
    const summary = `${grid.condition}: ${block.title}`;
    return { kind: 'details', summary, blocks: [blockTable(grid, block, costs)] };
  });
  const text = `Fail: at least one run violated the expectation, and its seed is shown. Pass: none of ${result.seeds.length} runs violated it, which is not a proof. Not checked: there was nothing to check.`;
  // The command that replays the first violation.
  const replay = result.points.flatMap(({ informational }) =>
    informational.flatMap((one) => one.replay ?? []),
  )[0];
  return [
    { kind: 'heading', text: 'Observed expectations' },
    note(key(grid), 'terminal'),
    ...(each.length > 1
      ? [...only('pages', [overview(grid, costs)]), ...each]
      : [blockTable(grid, grid.blocks[0]!, costs)]),
    note(text, 'pages'),
    ...(replay === undefined ? [] : [{ kind: 'code', about: 'Replay a violation', text: replay } as const]),
  ];
}

/** Builds the overview, with one row per variant. Each cell lists the parameter values at which the expectation fails. */
function overview(grid: ExpectationGrid, costs: readonly PointMetric[]): Block {
  const { blocks, expectations, design } = grid;
  const first = blocks[0]!;
  const rows = first.lines.map(({ name }) => {
    const points = blocks.map(({ title, lines }) => ({
      title,
      point: lines.find((line) => line.name === name)?.point,
    }));
    const found = expectations.map((expectation) =>
      worstCell(
        points.map(({ title, point }) => ({
          title,
          found: (point && findingAt(point, expectation)) ?? NOT_CHECKED,
        })),
      ),
    );
    return [name, ...found, ...costs.map((metric) => costCell(metric, points))];
  });
  const columns = [
    design,
    ...expectations.map((expectation) => expectation.name),
    ...costs.map(({ title }) => right(isTime(title) ? `${title}, ${first.title}` : `lowest ${title}`)),
  ];
  return table(columns, rows);
}

interface Found {
  readonly title: string;
  readonly found: Pick<InformationalResult, 'finding' | 'seeds'>;
}

/** Builds a cell with an expectation's worst result, and the parameter values at which that result occurred. */
function worstCell(all: readonly Found[]): Cell {
  const violated = all.filter(({ found }) => found.finding === 'fail');
  const others = violated.length > 0 ? violated : all.filter(({ found }) => found.finding !== 'pass');
  const [first] = others;
  if (first === undefined) return findingCell({ finding: 'pass', seeds: [] });
  const everywhere = others.length === all.length;
  const where = everywhere ? 'always' : others.map(({ title }) => title).join(', ');
  const { seeds } = first.found;
  if (violated.length > 0)
    return { ...findingCell(first.found), small: `(${where}; seed ${seeds[0] ?? '?'})` };
  return { ...findingCell(first.found), ...(!everywhere && { small: `(${where})` }) };
}

const isTime = (title: string): boolean => title !== 'success';

/**
 * Builds the overview's cell for a latency or a success rate. The latency is taken from the first point. The success
 * rate is the lowest of all points, and the cell names the point.
 */
function costCell(
  { title, rowOf }: PointMetric,
  points: readonly { readonly title: string; readonly point: SweepPoint | undefined }[],
): Cell {
  const titled = points.map((each) => ({ title: each.title, row: each.point && rowOf(each.point) }));
  if (isTime(title)) return plainCell(titled[0]?.row);
  const [least] = titled
    .filter(({ row }) => row?.value != null)
    .sort((a, b) => a.row!.value! - b.row!.value!);
  const { text } = plainCell(least?.row);
  return { text, ...(least !== undefined && least.row!.value !== 1 && { small: `(${least.title})` }) };
}

/** A cell without the confidence interval, which the detailed tables show. */
function plainCell(row: ReturnType<PointMetric['rowOf']>): Cell {
  return measuredCell(row && { ...row, ciLow: null, ciHigh: null });
}

function blockTable(
  { expectations, design }: ExpectationGrid,
  { lines }: GridBlock,
  costs: readonly PointMetric[],
): Block {
  const columns = [
    design,
    ...expectations.map(({ name, initials }) => left(name, 10, { brief: initials })),
    ...costs.map(({ title, weight }) => right(title, weight)),
  ];
  const rows = lines.map(({ name, point }) => [
    name,
    ...expectations.map((expectation) => {
      const found = findingAt(point, expectation) ?? NOT_CHECKED;
      const seed = found.finding === 'fail' ? (found.seeds[0] ?? '') : '';
      return { ...findingCell(found), brief: `${SIGNS[found.finding]}${seed}` };
    }),
    ...costs.map(({ rowOf }) => measuredCell(rowOf(point))),
  ]);
  return table(columns, rows);
}
