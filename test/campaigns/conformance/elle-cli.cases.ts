/** Checks the histories in a checkout of elle-cli. The labels are the exit codes that its `test.sh` expects. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { expectDocumentedVerdicts, type Labelled } from './checkout.js';
import { folderOf } from './sources.mjs';

const OBJECTS = ['cas-register', 'mutex', 'list-append', 'rw-register'];

/** Translates an option of elle-cli. Those for plots and timeouts have no equivalent. */
function translate(option: string, value: string): readonly string[] {
  if (option === '--model') return [OBJECTS.includes(value) ? '--object' : '--expect', value];
  if (option === '--consistency-models') return ['--expect', value];
  return option === '--group-size' ? [option, value] : [];
}

test("elle-cli's histories have the verdicts on the accuracy page", () => {
  const folder = folderOf('elle-cli');
  const script = readFileSync(join(folder, 'test.sh'), 'utf8');
  // Lines that translate to the same command count once.
  const histories = new Map<string, Labelled>();
  for (const [, exitCode, line = ''] of script.matchAll(/^run_test (\d) "(.*)"$/gm)) {
    const file = /histories\/\S+/.exec(line)![0];
    const options = [...line.matchAll(/(--\S+) (\S+)/g)].flatMap(([, option, value]) =>
      translate(option!, value!),
    );
    histories.set(`${file} ${options}`, { file, options, isValid: exitCode === '0' });
  }
  expectDocumentedVerdicts('elle-cli', folder, [...histories.values()]);
});
