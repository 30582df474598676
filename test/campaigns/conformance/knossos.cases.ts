/** Checks the histories in a checkout of Knossos. The labels are the folders `data/MODEL/good` and `data/MODEL/bad`. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { expectDocumentedVerdicts } from './checkout.js';
import { folderOf } from './sources.mjs';

/** The initial states that `test-examples` uses, in `test/knossos/core_test.clj`. */
const INITIAL: Readonly<Record<string, readonly string[]>> = {
  'cas-register': ['--initial', '0'],
  'multi-register': ['--initial', '{"x": 0, "y": 0}'],
};

test("Knossos' histories have the verdicts on the accuracy page", () => {
  const folder = folderOf('knossos');
  const histories = readdirSync(join(folder, 'data'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.edn'))
    .sort()
    .map((path) => {
      const [model = '', label] = path.split('/');
      const options = ['--object', model, ...(INITIAL[model] ?? [])];
      return { file: `data/${path}`, options, isValid: label === 'good' };
    });
  expectDocumentedVerdicts('Knossos', folder, histories);
});
