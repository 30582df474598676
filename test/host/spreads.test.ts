/** The build's rewriting of object literals that begin with a spread. */

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../support/repository.js';

/** Evaluates an expression after the rewriting, in which `a` is `{ x: 1 }`. */
function rewritten(expression: string): { code: string; value: unknown } {
  const script = `import { withSharedShapes } from ${JSON.stringify(`${ROOT}/src/host/build/spreads.js`)};
    const a = { x: 1 };
    const code = withSharedShapes(${JSON.stringify(`(${expression})`)});
    console.log(JSON.stringify({ code, value: eval(code) }));`;
  return JSON.parse(
    execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' }),
  );
}

test('each literal that adds to a spread is rewritten, and keeps its value', () => {
  expect(rewritten('["é→", {...a, y: {...a, x: 2}}]')).toEqual({
    code: '(["é→", { ...null,...a, y: { ...null,...a, x: 2}}])',
    value: ['é→', { x: 1, y: { x: 2 } }],
  });
});

test('copies, patterns and strings stay as they are', () => {
  const expression = '[{...a}, (({...rest}) => rest)(a), "{...a, y}"]';
  expect(rewritten(expression).code).toBe(`(${expression})`);
});
