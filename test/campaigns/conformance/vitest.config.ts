/** The files of the conformance campaign. The test suite does not collect them, because they need outside data. */
import { defineConfig } from 'vitest/config';
import { compiled } from '../../support/compiled.js';

export default defineConfig({
  plugins: compiled(),
  test: {
    root: new URL('../../..', import.meta.url).pathname,
    include: ['test/campaigns/conformance/*.cases.ts'],
    testTimeout: 3_600_000,
    maxWorkers: 1,
    isolate: false,
    disableConsoleIntercept: true,
  },
});
