/** Steps through counterexamples in Chromium: that of a hunt with a user's specification, and that of a recorded history. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ARGUMENTS, executablePath } from '../../support/chromium.js';
import { foretellIn } from '../../support/foretell.js';

const bundle = (name: string) => new URL(`../../../dist/bundle/${name}.js`, import.meta.url);

const FILES = {
  'copies.mjs': `import { defineModel } from '${bundle('model')}';
export const copies = defineModel({
  name: 'copies', about: '', source: '', leavesOut: '', params: {},
  init: () => ({ values: {}, note: '<img src=x>' }),
  on: {
    request({ values }, request, ctx) {
      const { f, key, value } = request;
      if (f === 'raise') ctx.broadcast({ kind: 'copy', key, value: (values[key] = value) });
      ctx.ok(request, values[key] ?? 0);
    },
    copy({ values }, { key, value }) { values[key] = value; },
  },
});`,
  'maximum.mjs': `import { defineSpecification } from '${bundle('index')}';
export const maximum = defineSpecification({
  name: 'maximum', initial: 0,
  operations: { raise: (state, input) => ({ state: Math.max(state, input) }), peek: (state) => ({ output: state }) },
});`,
  'copies.yaml': `duration: 200ms
nodes: { db: { model: ./copies.mjs, count: 2 } }
network: { latency: 1ms }
clients:
  app:
    target: db
    object: ./maximum.mjs
    schedule:
      - { at: 10ms, f: raise, key: a, value: 7, to: db/1 }
      - { at: 20ms, f: raise, key: b, value: 8, to: db/1 }
      - { at: 30ms, f: raise, key: a, value: 9, to: db/1 }
      - { at: 40ms, f: peek, key: a, to: db/2 }
faults: [{ at: 25ms, for: 10ms, partition: "split(db/1, db/2)", pinned: true }]
expect: [linearizable(app)]`,
  'replica.yaml': `duration: 300ms
nodes: { db: { model: database, count: 2, params: { replication: async } } }
clients:
  app:
    target: db
    schedule:
      - { at: 30ms, f: write, key: a, value: 9, to: db/1 }
      - { at: 60ms, f: read, key: a, to: db/2 }
faults: [{ at: 25ms, for: 100ms, partition: "split(db/1, db/2)", pinned: true }]
expect: [linearizable(app)]`,
  'stale.jsonl': [
    { process: 0, type: 'invoke', f: 'raise', value: 3 },
    { process: 0, type: 'ok', f: 'raise', value: 3 },
    { process: 1, type: 'invoke', f: 'peek', value: null },
    { process: 1, type: 'ok', f: 'peek', value: 0 },
  ]
    .map((event) => JSON.stringify(event))
    .join('\n'),
};

describe.runIf(executablePath)('the viewer', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-viewer-'));
  const foretell = foretellIn(folder);
  let browser: Browser;
  beforeAll(async () => {
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
    browser = await chromium.launch({ executablePath: executablePath!, args: ARGUMENTS });
  });
  afterAll(async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  });

  async function reportOf(...command: readonly string[]): Promise<Page> {
    const { status, stdout, stderr } = foretell(...command);
    expect(status, stderr).toBe(1);
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(pathToFileURL(join(folder, /Report: (\S+)/.exec(stdout)![1]!)).href);
    return page;
  }
  const rowsOf = (page: Page) => page.locator('.viewer .row label:visible');
  const stateOf = async (page: Page) =>
    (await page.locator('.viewer aside').innerText()).replace(/\s+/g, ' ');

  describe('of a run', () => {
    let page: Page;
    beforeAll(async () => {
      page = await reportOf('replay', 'copies.yaml');
    });

    test('shows the state of each node at the chosen step, and follows the arrow keys', async () => {
      await rowsOf(page).filter({ hasText: 'raise 7 on key a} from' }).click();
      expect(await stateOf(page)).toMatch(/db\/1 values: {a: 7}.* db\/2 values: {} note: "<img src=x>"$/);
      await page.keyboard.press('ArrowDown');
      expect(await stateOf(page)).toMatch(/db\/1 values: {a: 7}.* db\/2 values: {a: 7}/);
      await rowsOf(page).last().click();
      expect(await stateOf(page)).toMatch(/db\/1 values: {a: 9, b: 8}.* db\/2 values: {a: 7, b: 8}/);
      expect(await page.locator('.viewer img').count()).toBe(0);
    });

    test('draws a message from the step that sends it to the step that receives it', async () => {
      const boxOf = async (text: string) =>
        (await rowsOf(page).filter({ hasText: text }).locator('i').boundingBox())!;
      const from = await boxOf('raise 7 on key a} from');
      const to = await boxOf('copy {key: a, value: 7} from');
      const row = page.locator('.row', { hasText: 'copy {key: a, value: 7} from' });
      const line = (await row.locator('line').boundingBox())!;
      expect(to.x - from.x).toBeGreaterThan(50);
      expect(Math.abs(line.y - (from.y + from.height / 2))).toBeLessThan(4);
      expect(Math.abs(line.y + line.height - (to.y + to.height / 2))).toBeLessThan(4);
    });

    test('has the text of a step beside the diagram on a phone', async () => {
      await page.setViewportSize({ width: 390, height: 850 });
      const { x, width } = (await rowsOf(page).first().locator('span').last().boundingBox())!;
      expect(width).toBeGreaterThan(150);
      expect(x + width).toBeLessThan(390);
    });

    test('filters by key and by node', async () => {
      const texts = async () => (await rowsOf(page).allInnerTexts()).join('\n');
      expect(await texts()).toContain('raise 8');
      await page.getByRole('group', { name: 'Key' }).getByLabel('a', { exact: true }).check();
      expect(await texts()).not.toContain('raise 8');
      expect(await texts()).toMatch(/raise 7.*fault begins.*peek/s);
      await page.getByRole('group', { name: 'Node' }).getByLabel('db/2').check();
      expect(await texts()).not.toContain('raise 7');
      expect(await texts()).toMatch(/copy.*fault begins.*peek/s);
    });
  });

  test('is in the report of a hunt, whose links lead to its files', async () => {
    const page = await reportOf('hunt', 'copies.yaml', '--as-is', '--runs', '1', '--no-advice');
    expect(await rowsOf(page).last().innerText()).toContain('peek key a returns');
    const links = await page
      .locator('a')
      .evaluateAll((all) => all.map((each) => (each as unknown as URL).href));
    expect(links.map((link) => existsSync(fileURLToPath(link)))).toEqual([true, true]);
    expect(foretell('replay', 'out/copies/latest', '--no-report').stderr).toContain(
      'reproduced the recorded run',
    );
  });

  test('keeps the chosen step in the page of `foretell open`, while further runs arrive', async () => {
    expect(foretell('open', 'replica.yaml', '--out', 'page.html').status).toBe(0);
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(pathToFileURL(join(folder, 'page.html')).href);
    await rowsOf(page).nth(3).click();
    const basis = await page.locator('#basis').innerText();
    await page.locator('#basis', { hasNotText: basis }).waitFor();
    expect(await stateOf(page)).toContain('State after step 4');
    await page.keyboard.press('ArrowDown');
    expect(await stateOf(page)).toContain('State after step 5');
  });

  test('shows a recorded history', async () => {
    const page = await reportOf('check', 'stale.jsonl', '--object', 'maximum.mjs');
    expect(await rowsOf(page).count()).toBe(4);
    await rowsOf(page).nth(2).click();
    expect(await stateOf(page)).toContain(
      'State after step 3 process 0 completes raise 3: ok 3 process 1 invokes peek',
    );
  });
});
