/** HTML and Markdown state each expectation once, and name each subject of the table of phases once. */
import { expect, test } from 'vitest';
import { writeBlocks as html } from '../../../reports/pages/html.js';
import { writeBlocks as markdown } from '../../../reports/pages/markdown.js';
import { type Block, right, table } from '../../../reports/pages/page.js';

const WRITERS = Object.entries({ html, markdown });

test.each(WRITERS)('%s has the brief answer only beside the checks', (_, write) => {
  const answer: Block = { kind: 'answer', text: 'p99 is 5 ms.', brief: '1 of 1 expectation passes.' };
  const both = write([answer, { kind: 'check', verdict: 'pass', text: 'p99 < 9ms', observed: '5 ms' }]);
  expect(both).toContain(answer.brief);
  expect(both).not.toContain(answer.text);
  expect(write([answer])).toContain(answer.text);
});

test.each(WRITERS)('%s omits a repeated subject only in the table of phases', (_, write) => {
  const rows = ['1 ms', '2 ms'].map((value) => ['users', value]);
  const phases = write([table(['Seed 1', right('before', 9, { subtitle: '0-5 s' })], rows)]);
  expect(phases).toMatch(/before.*(<br>|\n).*0-5 s/s);
  expect(phases.match(/users/g)).toHaveLength(1);
  expect(write([table(['Clients', 'p99'], rows)]).match(/users/g)).toHaveLength(2);
});
