/**
 * Writes a table as HTML. Where its columns do not fit side by side, each row becomes a small grid, so that nothing is
 * cut off on a phone or in a narrow panel.
 */
import { sumOf } from '../../src/kernel/collect.js';
import { highest } from '../charts/axes.js';
import { textWidth } from '../charts/theme.js';
import { escapeHtml } from './escape-html.js';
import { type Cell, type Column, isOfPhases, shownRows, type Table } from './page.js';

/** Every area is at least this wide, in pixels. A narrower table needs no second layout. */
const ROOM_MIN = 280;

/** The sizes that `STYLE` gives to the text, to the padding of a cell and to its least width, in pixels. */
const SIZES = {
  plain: { font: 14, padding: 14.4, least: 56, wraps: false },
  wide: { font: 12.8, padding: 9.6, least: 56, wraps: true },
  phases: { font: 12.8, padding: 12.8, least: 0, wraps: false },
};
const WIDE_FROM = 8;
const SMALL = 0.85;

/**
 * A container query cannot read a variable, but its `em` is the font size of the container. Each table therefore states
 * the width that it needs as that font size, and has a font size of its own.
 */
export const TABLE_STYLE = `
@media screen {
  .reflows { container-type: inline-size; font-size: calc(var(--needs) / 10); }
  @container (width < 10em) {
    .reflows :is(table, thead, tbody) { display: block; }
    .reflows tr { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, var(--cell)), 1fr)); gap: 0 .4rem; }
    .reflows.reflows tr > :is(th, td) { min-width: 0; max-width: none; padding: .15rem 0; border: 0; white-space: normal; overflow-wrap: anywhere; }
    .reflows :is(.tag, small) { white-space: normal !important; }
    .reflows.reflows td:empty, .reflows.table thead { display: none; }
    .reflows.table tr { padding: .4rem 0; border-bottom: 1px solid var(--line); }
    .reflows.table td { text-align: left; }
    .reflows.table td:first-child { font-weight: 600; }
    .reflows.table td:is(:first-child, .long), .reflows.phases tr > .left { grid-column: 1 / -1; }
    .reflows.table td[data-title]:not(:first-child)::before { content: attr(data-title); display: block; font-size: .85em; font-weight: 400; color: var(--soft); }
    .reflows.phases tr { grid-template-columns: repeat(auto-fit, minmax(max(var(--cell), 100% / var(--columns) - .4rem), 1fr)); }
    .reflows.phases tbody tr:has(td:first-child:empty) { border-top: 1px dotted var(--line); }
    .reflows.phases td.left { padding-bottom: 0; } .reflows.phases td.right:empty { display: block; }
  }
}
`;

/** In the second layout, a text with more characters than this gets a whole line. */
const LONG = 28;
const CELL_MIN = 104;

export function tableHtml(item: Table): string {
  const { columns } = item;
  const rows = shownRows(item);
  const kind = isOfPhases(item) ? 'phases' : 'table';
  const sizes = SIZES[kind === 'phases' ? 'phases' : columns.length >= WIDE_FROM ? 'wide' : 'plain'];
  const widths = columns.map((column, i) =>
    widthOf(
      column,
      rows.flatMap((row) => row[i] ?? []),
      sizes,
    ),
  );
  const needs = Math.ceil(sumOf(widths, (width) => Math.max(sizes.least, width + sizes.padding)));
  const reflows = needs > ROOM_MIN;
  const numbers = widths.filter((_, i) => columns[i]!.align === 'right');
  const cell = Math.ceil(highest([...numbers, kind === 'phases' ? 0 : CELL_MIN]));
  const head = columns.map(
    ({ align, title, subtitle }) =>
      `<th scope="col" class="${align}">${escapeHtml(title)}${subtitle ? `<br><small>${escapeHtml(subtitle)}</small>` : ''}</th>`,
  );
  const body = rows.map(
    (row) => `<tr>${row.map((it, i) => cellHtml(it, columns[i], reflows && kind === 'table')).join('')}</tr>`,
  );
  const layout = reflows
    ? ` reflows" style="--needs:${needs}px;--cell:${cell}px;--columns:${numbers.length}`
    : '';
  return `<div class="scroll ${kind}${layout}"><table><thead><tr>${head.join('')}</tr></thead><tbody>${body.join('\n')}</tbody></table></div>`;
}

const besideOf = ({ small, interval }: Cell): string | undefined => small ?? (interval && `(${interval})`);

/** The width of the longest text in a column that cannot be broken. It holds for fonts as wide as DejaVu Sans. */
function widthOf(
  { title, subtitle = '', align }: Column,
  cells: readonly Cell[],
  { font, wraps }: (typeof SIZES)['plain'],
): number {
  const longest = (text: string, isWhole: boolean, size: number, weight?: 'bold') =>
    highest((isWhole ? [text] : text.split(' ')).map((part) => textWidth(part, size, weight)));
  const isWhole = align === 'right' && !wraps;
  return highest([
    longest(title, false, font, 'bold'),
    longest(subtitle, true, SMALL * font),
    ...cells.flatMap((cell) => [
      cell.verdict
        ? longest(cell.text, true, font, 'bold') + font
        : longest(cell.text, isWhole, font, title ? undefined : 'bold'),
      longest(besideOf(cell) ?? '', align === 'right', align === 'right' ? SMALL * font : font),
    ]),
  ]);
}

function cellHtml(it: Cell, column: Column | undefined, hasTitle: boolean): string {
  const text =
    it.verdict === undefined
      ? escapeHtml(it.text)
      : `<b class="tag ${it.verdict}">${escapeHtml(it.text)}</b>`;
  const beside = besideOf(it);
  const small = beside === undefined ? '' : ` <small>${escapeHtml(beside)}</small>`;
  const isLong = hasTitle && column?.align === 'left' && `${it.text}${beside ?? ''}`.length > LONG;
  const title = hasTitle && column?.title ? ` data-title="${escapeHtml(column.title)}"` : '';
  return `<td class="${column?.align ?? 'left'}${isLong ? ' long' : ''}"${title}>${text}${small}</td>`;
}
