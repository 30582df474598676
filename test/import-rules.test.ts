/** Imports must follow the layering of the code. The rules are in `import-rules.cjs`. */
import { type ExecFileSyncOptionsWithStringEncoding, execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { SHORT_LIVED } from './support/foretell.js';

const ROOT = new URL('..', import.meta.url).pathname;
const TRESPASSER = new URL('../src/kernel/trespasser.test-only.ts', import.meta.url).pathname;

interface Cruise {
  readonly summary: {
    readonly totalCruised: number;
    readonly violations: readonly {
      readonly from: string;
      readonly to: string;
      readonly rule: { readonly name: string };
    }[];
  };
}

function cruise(...paths: readonly string[]): Cruise {
  const args = ['--config', 'test/import-rules.cjs', '--output-type', 'json', ...paths];
  const options: ExecFileSyncOptionsWithStringEncoding = {
    cwd: ROOT,
    encoding: 'utf8' as const,
    maxBuffer: 1e9,
    stdio: ['ignore', 'pipe', 'ignore'],
  };
  try {
    return JSON.parse(
      execFileSync('node', [SHORT_LIVED, 'node_modules/.bin/depcruise', ...args], options),
    ) as Cruise;
  } catch (error) {
    return JSON.parse((error as { stdout: string }).stdout) as Cruise; // exits with the number of violations
  }
}

const broken = ({ summary }: Cruise) =>
  summary.violations.map(({ from, to, rule }) => `${rule.name}: ${from} -> ${to}`);

afterAll(() => rmSync(TRESPASSER, { force: true }));

test('no import violates the rules', () => {
  const result = cruise('src', 'models', 'reports');
  expect(broken(result)).toEqual([]);
  expect(result.summary.totalCruised).toBeGreaterThan(100); // the check is not vacuous
});

test('an import that violates a rule is caught', () => {
  mkdirSync(new URL('../src/kernel', import.meta.url), { recursive: true });
  writeFileSync(
    TRESPASSER,
    "/** Violates two import rules. */\nimport { readFileSync } from 'node:fs';\nimport '../sim/world/world.js';\nexport { readFileSync };\n",
  );
  const rules = cruise('--max-depth', '1', relative(ROOT, TRESPASSER)).summary.violations.map(
    ({ rule }) => rule.name,
  );
  expect(rules).toContain('src/kernel');
  expect(rules).toContain('node-only-in-host');
});
