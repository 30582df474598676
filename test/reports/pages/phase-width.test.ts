/** The table of phases on a terminal of 80 columns. */
import { expect, test } from 'vitest';
import { left, right, table } from '../../../reports/pages/page.js';
import { tableLines } from '../../../reports/pages/terminal-table.js';
import type { Paint } from '../../../reports/pages/terminal-text.js';

test('long names are wrapped before a phase is omitted', () => {
  const phases = ['before', 'fault', 'recovery', 'after'].map((kind) =>
    right(kind, 9, { subtitle: '100-120 s' }),
  );
  const row = ['checkout → inventory', 'connections to postgres: longest queue', '0', '109', '139', '0'];
  const paint = new Proxy({} as Paint, { get: () => String });
  const lines = tableLines(table(['Seed 1', left('', 10), ...phases], [row]), 80, paint, '');
  expect(lines[0]).toMatch(/before +fault +recovery +after$/);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
});
