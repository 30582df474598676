/** Tests each cell of the guide's anomaly matrix (from Hermitage), using both the script's outcome and the checker. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { evaluated } from '../../support/evaluated.js';
import { textOf } from '../../support/small-scenario.js';

const guide = readFileSync(new URL('../../../docs/components/transactions.md', import.meta.url), 'utf8');
const files = [...guide.matchAll(/\]\(\.\.\/\.\.\/scenarios\/(anomalies\/\S+)\)/g)].map(([, file]) => file!);
const rows = [...guide.matchAll(/^\| `(\S+)` ((?:\| [✓–] )+)\|$/gm)].map(
  ([, level, cells]) => [level!, cells!.match(/[✓–]/g)!] as const,
);

function verdicts(file: string, isolation: string, count = 1, replicas = 1) {
  const text = textOf(file).replace(/^expect:\n.*\nobserve:/m, 'expect:');
  return evaluated(text, {
    'nodes.db.count': `${count}`,
    'nodes.db.params': JSON.stringify({ isolation, replicas }),
  }).verdicts;
}
const both = (cell: string) => (cell === '✓' ? ['pass', 'pass'] : ['fail', 'fail']);

test('the matrix has seven levels and eleven anomalies', () => {
  expect([rows.length, files.length]).toEqual([7, 11]);
});

test.each(rows)('%s, on one node and on shards', (level, cells) => {
  for (const [count, replicas] of [[1, 1], [2, 1], ...effort([], [[6, 3]])])
    expect(files.map((file) => verdicts(file, level, count, replicas))).toEqual(cells.map(both));
});

test.each(rows)('%s keeps a doctor on call if it prevents write skew', (level, cells) => {
  expect(verdicts('transactions/doctors.yaml', level, 3, 3)).toEqual(
    both(cells[files.indexOf('anomalies/g2-item.yaml')]!),
  );
});

test('a phantom breaks serializability and snapshot isolation, but not Adya’s repeatable read', () => {
  const expectations =
    '[repeatable-read(app), never-shows(app.G2-item), snapshot-isolation(app), serializable(app)]';
  const { verdicts } = evaluated(textOf('anomalies/pmp.yaml'), { expect: expectations, observe: '[]' });
  expect(verdicts).toEqual(['pass', 'pass', 'fail', 'fail']);
});
