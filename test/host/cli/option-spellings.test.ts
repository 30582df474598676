/** Options may have American spellings. */
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { withDeclaredSpellings } from '../../../src/host/cli/option-spellings.js';

const program = new Command();
program.command('estimate').option('--utilisation <share>');
program.command('run');

test.each([
  ['estimate a.yaml --utilization 50%', 'estimate a.yaml --utilisation 50%'],
  ['estimate --utilization=50% a.yaml', 'estimate --utilisation=50% a.yaml'],
  ['estimate --utilization 50% -- --utilization', 'estimate --utilisation 50% -- --utilization'],
  ['run --utilization 50%', 'run --utilization 50%'],
])('%s means %s', (written, meant) => {
  expect(withDeclaredSpellings(program, written.split(' '))).toEqual(meant.split(' '));
});
