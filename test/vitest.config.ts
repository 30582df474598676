import { defineConfig } from 'vitest/config';
import { GATE } from './schedule/gate.js';
import { compiled } from './support/compiled.js';
import { LongestFirst } from './support/longest-first.js';
import { LONG_LIVED } from './support/node-flags.js';

/** The timeout stops only tests that hang, because everything takes ten times as long on a busy machine. */
const HANGS_MS = 3_600_000;

/** `npm run soak` runs these files, and the gate some of them. They take over about one CPU second, or need a program other than Node. */
const SLOW = 'test/**/*.slow.test.ts';

/** These files need their own process, because they mock modules or require them to be unloaded. */
const ALONE = ['test/reports/pages/lazy.slow.test.ts'];

/** Packages may contain tests of their own. */
const INSTALLED = '**/node_modules/**';

export default defineConfig({
  test: {
    root: new URL('..', import.meta.url).pathname,
    // The search for a remedy takes dozens of runs, so commands make it only where it is the subject of the test.
    env: { FORETELL_NO_ADVICE: '1' },
    testTimeout: HANGS_MS,
    hookTimeout: HANGS_MS,
    execArgv: LONG_LIVED,
    sequence: { sequencer: LongestFirst },
    setupFiles: ['test/support/properties.ts', 'test/support/cpu.ts', 'test/support/environment.ts'],
    projects: [
      // Files share a process and its modules, because reloading them for each file would take as long as the tests.
      {
        extends: true,
        plugins: compiled(),
        test: {
          name: 'quick',
          include: ['test/**/*.test.ts'],
          exclude: [SLOW, INSTALLED],
          isolate: false,
          // Quick tests end before inlining repays its compilation.
          execArgv: ['--no-turbo-inlining'],
        },
      },
      { extends: true, plugins: compiled(), test: { name: 'gate', include: GATE, isolate: false } },
      {
        extends: true,
        plugins: compiled(),
        test: { name: 'slow', include: [SLOW], exclude: [...GATE, ...ALONE, INSTALLED], isolate: false },
      },
      { extends: true, test: { name: 'alone', include: ALONE } },
    ],
  },
});
