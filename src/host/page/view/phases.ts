/** The table of phases, and the values that the user has kept for comparison. */
import { writeBlocks } from '../../../../reports/pages/html.js';
import { observedText } from '../../../../reports/pages/overview.js';
import { type Block, blocksOf, isOfPhases, type Table } from '../../../../reports/pages/page.js';
import { byId, html, refill } from '../dom.js';

/** Returns the function that shows the table among the blocks of a result. */
export function createPhases() {
  let latest: readonly Block[] = [];
  let kept: readonly Block[] = [];

  function show(blocks: readonly Block[]): void {
    latest = blocks;
    const [table, before] = [latest, kept].map((each) => blocksOf(each, 'table').find(isOfPhases));
    byId('phases').innerHTML = table ? writeBlocks([before ? compared(table, before) : table]) : '';
    refill(
      byId('kept'),
      blocksOf(kept, 'check').map((each) => html('p', {}, `Kept: ${each.text}: ${observedText(each)}`)),
    );
  }

  byId('keep').onclick = () => {
    kept = kept.length === 0 ? latest : [];
    byId('keep').ariaPressed = String(kept.length > 0);
    show(latest);
  };
  return show;
}

/** Adds to each value the kept one of the same series and phase, if there is one. */
function compared(table: Table, kept: Table): Table {
  const rows = table.rows.map((row) => {
    const before = kept.rows.find(([of, label]) => of!.text === row[0]!.text && label!.text === row[1]!.text);
    return row.map((cell, i) => {
      const { title, subtitle } = table.columns[i]!;
      const same = before?.[kept.columns.findIndex((column) => column.title === title)];
      return same && subtitle ? { ...cell, small: same.text } : cell;
    });
  });
  return { ...table, rows };
}
