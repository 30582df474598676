/** Follows the main path of the page in an installed Firefox, through WebDriver BiDi. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Browser, Page } from '../../packages/node_modules/puppeteer-core/lib/types.js';
import { foretellIn } from '../../support/foretell.js';
import { resultOf, SHOP } from './user.js';

const PATIENT = { timeout: 120_000 };
const folders = (process.env.PATH ?? '').split(delimiter);
const executablePath = [
  process.env.FIREFOX_PATH ?? '',
  ...['firefox-esr', 'firefox'].flatMap((name) => folders.map((folder) => join(folder, name))),
].find((path) => existsSync(path));
if (executablePath === undefined) console.warn('browser test skipped: no Firefox found, set FIREFOX_PATH');

describe.skipIf(executablePath === undefined)('in Firefox', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-firefox-'));
  const downloads = mkdtempSync(join(folder, 'saved-'));
  const errors = [];
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    // Playwright sends commands that the extended support release does not know.
    const { launch } = createRequire(new URL('../../packages/', import.meta.url))('puppeteer-core');
    browser = await launch({
      browser: 'firefox',
      protocol: 'webDriverBiDi',
      executablePath,
      timeout: 0,
      defaultViewport: { width: 1280, height: 800 },
      extraPrefsFirefox: {
        'browser.download.folderList': 2,
        'browser.download.dir': downloads,
        'browser.download.alwaysOpenPanel': false,
      },
    });
    page = await browser.newPage();
    page.setDefaultTimeout(PATIENT.timeout);
    page.on('pageerror', ({ message }) => errors.push(message));
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  const until = (expression: string) => expect.poll(() => page.evaluate(expression), PATIENT);
  const shown = () =>
    until("[...document.querySelectorAll('.cm-line')].map((e) => e.textContent).join('\\n')");
  const stop = () => page.evaluate("run.textContent === 'Stop' && run.click()");
  async function result() {
    await until('document.body.dataset.stage').toMatch(/complete|refined/);
    await stop();
    return page.evaluate("document.getElementById('as-written').textContent.split(': ')[1]");
  }
  async function saved(button: string, name: string, end: string) {
    const path = join(downloads, name);
    await page.click(button);
    await expect.poll(() => existsSync(path) && readFileSync(path, 'utf8').endsWith(end), PATIENT).toBe(true);
    return path;
  }

  test('a design runs, and can be edited, undone, reloaded and saved, with the digests of the command line', async () => {
    writeFileSync(join(folder, 'shop.yaml'), SHOP);
    foretellIn(folder)('open', 'shop.yaml', '--out', 'page.html');
    await page.goto(pathToFileURL(join(folder, 'page.html')).href);
    expect(await result()).toBe(resultOf(folder, 'shop.yaml'));
    await until("lead.querySelectorAll('svg text').length").toBeGreaterThan(5);

    await page.click('#fold');
    await shown().toBe(SHOP);
    const { x, y, width, height } = await (await page.$('#load input')).boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width / 4, y + height / 2, { steps: 4 });
    await page.mouse.up();
    await shown().not.toBe(SHOP);
    await page.click('#undo');
    await shown().toBe(SHOP);
    await result();

    await page.click('#zoom-fit');
    await page.click('#tab-faults');
    await page.select('#reach', 'the primary');
    await page.click('#palette button');
    await page.click('.eligible');
    await page.focus('.cm-content');
    await page.keyboard.down('Control');
    await page.keyboard.press('End');
    await page.keyboard.up('Control');
    await page.keyboard.type('# mine');
    await shown().toMatch(/crash: primary\(postgres\) }\n# mine$/);
    await until("dispatchEvent(new Event('beforeunload', { cancelable: true }))").toBe(true);
    await page.reload();
    const ofEdit = await result();
    expect(ofEdit).toBe(resultOf(folder, await saved('#save', 'shop.yaml', '# mine')));

    await page.goto(pathToFileURL(await saved('#send', 'shop.html', '</html>\n')).href);
    expect(await result()).toBe(ofEdit);
    expect(errors).toEqual([]);
  });
});
