/** Follows the main path of the page in an installed Firefox, through WebDriver BiDi. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { firefox } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';
import { SHOP, usersOf } from './user.js';

const folders = (process.env.PATH ?? '').split(delimiter);
const executablePath = [
  process.env.FIREFOX_PATH ?? '',
  ...['firefox-esr', 'firefox'].flatMap((name) => folders.map((folder) => join(folder, name))),
].find(existsSync);
if (executablePath === undefined) console.warn('browser test skipped: no Firefox found, set FIREFOX_PATH');

test.skipIf(executablePath === undefined)(
  'Firefox runs, edits, undoes, reloads and saves a design, with the digests of the command line',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'foretell-firefox-'));
    const foretell = foretellIn(folder);
    // This channel is the ordinary Firefox, which Playwright drives with WebDriver BiDi.
    const browser = await firefox.launch({ channel: 'moz-firefox', executablePath, timeout: 0 });
    onTestFinished(async () => {
      await browser.close();
      rmSync(folder, { recursive: true });
    });
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    const { named, shown, result, saved, drag } = usersOf(() => page, folder);
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    page.setDefaultTimeout(120_000);
    function resultOf(file: string) {
      const { verdict, digest } = JSON.parse(
        foretell('run', file, '--json', '--no-report', '--jobs', '1').stdout,
      );
      return `${verdict.toUpperCase()}, digest ${digest}`;
    }

    writeFileSync(join(folder, 'shop.yaml'), SHOP);
    foretell('open', 'shop.yaml', '--out', 'page.html');
    await page.goto(pathToFileURL(join(folder, 'page.html')).href);
    expect(await result()).toBe(resultOf('shop.yaml'));
    await page.waitForSelector('#lead svg');

    await named('Edit YAML').click();
    await drag('#load input', [-20, -40]);
    expect(await shown()).not.toBe(SHOP);
    await named('Undo').click();
    expect(await shown()).toBe(SHOP);

    await page.getByRole('tab', { name: 'Faults' }).click();
    await page.selectOption('#reach', 'the primary');
    await named('Crash').click();
    await named(/^node postgres/).click();
    await page.press('.cm-content', 'Control+End');
    await page.keyboard.type('# mine');
    const edited = await shown();
    expect(edited).toMatch(/crash: primary\(postgres\) }\n# mine$/);
    await page.reload();
    const ofEdit = await result();
    expect(await saved('Save YAML')).toEqual({ name: 'shop.yaml', text: edited });
    expect(ofEdit).toBe(resultOf('saved/shop.yaml'));

    await saved('Save page');
    await page.goto(pathToFileURL(join(folder, 'saved/shop.html')).href);
    expect(await result()).toBe(ofEdit);
    expect(errors).toEqual([]);
  },
);
