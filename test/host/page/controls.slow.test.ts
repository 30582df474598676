/** Tests in Chromium that the controls of the page offer only what works, and that designs can be undone and shared. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { fragmentOf } from '../../../src/host/page/link.js';
import { ARGUMENTS, executablePath } from '../../support/chromium.js';
import { effort } from '../../support/effort.js';
import { foretellIn } from '../../support/foretell.js';
import { resultOf, SHOP, usersOf } from './user.js';

/** The test answers the requests for this address itself. */
const SITE = 'https://page.test/';
/** In each single run, chance could explain the worst window. */
const MARGINAL = `duration: 20s
nodes: { api: { model: service, params: { operations: [ wait exponential(10ms) ] } } }
clients: { users: { target: api, arrivals: poisson(100/s), operations: { read: 100% } } }
expect: [ p90(users) < 25ms in every 2s, availability(users) > 99% ]`;
const PATIENT = { timeout: 120_000 };

describe.skipIf(executablePath === undefined)('in Chromium', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-controls-'));
  const foretell = foretellIn(folder);
  const urlOf = (file: string) => pathToFileURL(join(folder, file)).href;
  const errors: string[] = [];
  let browser: Browser;
  let page: Page;
  const { named, shown, result, saved, stop, drag } = usersOf(() => page, folder);
  const outlined = () => page.evaluate("[...graph.querySelectorAll('.eligible')].map((e) => e.dataset.name)");
  const tab = (name: string) => page.getByRole('tab', { name }).click();

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: executablePath!, args: ARGUMENTS, timeout: 0 });
    page = await browser.newPage({ offline: true, viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(PATIENT.timeout);
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('console', (message) => errors.push(message.text()));
    await page.route(`${SITE}*`, (route) => route.fulfill({ path: join(folder, 'page.html') }));
    writeFileSync(join(folder, 'shop.yaml'), SHOP);
    expect(foretell('open', 'shop.yaml', '--out', 'page.html').status).toBe(0);
    await page.goto(urlOf('page.html'));
  });
  afterAll(async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  });
  afterEach(() => expect(errors.splice(0)).toEqual([]));

  test('a fault shows its start from the first preview on, and goes only where it can hit', async () => {
    expect(await page.inputValue('#fault-start')).toBe('2');
    await tab('Faults');
    await named('Edit YAML').click();
    expect(await page.locator('#reach option').allTextContents()).toEqual([
      'one node',
      'the whole group',
      'the primary',
      'the replicas',
    ]);
    await named('Crash').click();
    expect(await outlined()).toEqual(['api', 'postgres']);
    await named(/^node users/).click();
    expect(await page.textContent('#notice')).toContain('dashed outline');
    await page.selectOption('#reach', 'the primary');
    expect(await outlined()).toEqual(['postgres']);
    await page.fill('#fault-start', '4');
    await named(/^node postgres/).click();
    expect(await page.textContent('#notice')).toContain('before the run ends at 4 s');
    expect(await shown()).toBe(SHOP);
    await page.fill('#fault-start', '1');
    await page.fill('#lasting', '1');
    await named(/^node postgres/).click();
    expect(await shown()).toContain('- { at: 1s, for: 1s, crash: primary(postgres) }');
  });

  test('the notice is in the top bar, and goes by itself', async () => {
    const [notice, bar] = await Promise.all(
      ['#notice', '#bar'].map((each) => page.locator(each).boundingBox()),
    );
    expect(notice.y + notice.height).toBeLessThanOrEqual(bar.height);
    await result();
    await page.waitForSelector('#notice:empty', { state: 'attached' });
  });

  test('a primary that returns is not reported as a promoted replica', async () => {
    expect(await result()).toMatch(/^FAIL/);
    const text = await page.textContent('main');
    expect(text).toMatch(/postgres\/1 becomes leader/);
    expect(text).not.toContain('replica is promoted');
  });

  test('a fault can be removed', async () => {
    await named('Remove fault 1').click();
    expect((await shown()).trim()).toBe(SHOP.trim());
    await expect.poll(() => page.textContent('#planned'), PATIENT).toBe('');
  });

  test('one drag is one undo, also if it pauses', async () => {
    const before = await shown();
    await drag('#load input', [-20, -40]);
    const first = await shown();
    await drag('#load input', [-60, -80], 600);
    expect(new Set([before, first, await shown()]).size).toBe(3);
    await named('Undo').click();
    expect(await shown()).toBe(first);
    await named('Undo').click();
    expect(await shown()).toBe(before);
  });

  test('Undo after an example restores the name of the file', async () => {
    const titles = (await page.locator('#starts option').allTextContents()).join();
    for (const term of [/Raft/, /quorum/, /Consistent hashing/]) expect(titles).toMatch(term);
    const before = await shown();
    await page.selectOption('#starts', { label: 'Read and write quorums' });
    await expect.poll(() => page.title(), PATIENT).toBe('quorums.yaml – Foretell');
    await named('Undo').click();
    expect(await saved('Save YAML')).toEqual({ name: 'shop.yaml', text: before });
    expect(await page.inputValue('#starts')).toBe('Examples');
  });

  test('a YAML file can be opened, and a completion keeps the colon of its key', async () => {
    const text = SHOP.replace('service,', 'service, cuont: 2,');
    writeFileSync(join(folder, 'typo.yaml'), text.replaceAll('\n', '\r\n'));
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), named('Open YAML').click()]);
    await chooser.setFiles(join(folder, 'typo.yaml'));
    await page.locator('#problems button', { hasText: 'cuont' }).click();
    for (const _ of 'cuont') await page.keyboard.press('Delete');
    await page.keyboard.type('cou');
    await page.getByRole('option', { name: 'count:' }).click();
    expect(await saved('Save YAML')).toEqual({ name: 'typo.yaml', text: text.replace('cuont', 'count') });
  });

  test('a saved page, a saved file and a link give the result of the sender, although a setting has lost its effect', async () => {
    await page.selectOption('#starts', { label: 'shop.yaml' });
    await named(/^node users/).click();
    await page.getByRole('slider', { name: 'Attempts' }).press('Home');
    await expect.poll(shown, PATIENT).toContain('attempts: 1, budget: share(10%)');
    const ofSender = await result();
    const { hash } = new URL(page.url());
    expect((await saved('Save YAML')).text).toBe(
      SHOP.replace('attempts: 2, budget: share(10%)', 'attempts: 1'),
    );
    expect(resultOf(folder, 'saved/shop.yaml')).toBe(ofSender);
    // Nobody else could open the address of this file.
    expect(await page.isVisible('#share')).toBe(false);
    const copy = await saved('Save page');
    expect(copy.text.length).toBeLessThan(readFileSync(join(folder, 'page.html'), 'utf8').length);
    expect(foretell('open', '--out', 'saved/shop.html').status).not.toBe(0);

    await page.goto(urlOf('saved/shop.html'));
    expect(await result()).toBe(ofSender);
    expect(await page.title()).toBe('shop.yaml – Foretell');
    await page.waitForSelector('#lead svg');

    await page.goto(SITE + hash);
    expect(await result()).toBe(ofSender);
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await named('Copy link').click();
    await page.locator('#notice', { hasText: 'The link is copied' }).waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(SITE + hash);
  });

  test('a move after a link was copied survives a reload', async () => {
    await page.getByRole('slider').first().press('ArrowLeft');
    await page.reload();
    await named('Edit YAML').click();
    await expect.poll(shown, PATIENT).toContain('poisson(45/s)');
    await stop();
  });

  test('a final failure asks for no more runs, and all tables agree on a bound that was not checked to the end', async () => {
    await page.evaluate(`location.hash = '${await fragmentOf(MARGINAL)}'; new Promise((done) => {
      new MutationObserver((_, observer) => {
        if (document.body.dataset.stage !== 'complete') return;
        observer.disconnect();
        done(run.click());
      }).observe(document.body, { attributes: true });
    })`);
    const bound = { hasText: 'availability(users) >' };
    expect(await page.textContent('.badge')).toBe('Fail');
    expect(await page.textContent('main')).not.toContain('Use more runs');
    expect(await page.locator('#checks li', bound).getAttribute('data-verdict')).toBe('so far');
    expect(await page.locator('#report tr', bound).first().textContent()).toContain('met so far');
  });

  test.runIf(effort(false, true))(
    'the labels of a wide diagram are legible beside the editor and on a phone, and the diagram can be zoomed',
    async () => {
      const smallest = () =>
        page.evaluate<number>(
          "Math.min(...[...graph.querySelectorAll('text')].map((e) => e.getScreenCTM().a * e.getAttribute('font-size')))",
        );
      const overflow = () =>
        page.evaluate('[graph.scrollWidth > graph.clientWidth, graph.scrollHeight > graph.clientHeight]');
      await page.selectOption('#starts', { label: 'Photo feed' });
      await page.waitForSelector('[data-name=cdn]');
      await stop();
      const legible = await smallest();
      expect(legible).toBeGreaterThan(8.9);
      await named('Zoom in').click();
      expect(await smallest()).toBeGreaterThan(1.2 * legible);
      await named('Fit').click();
      expect(await overflow()).toEqual([false, false]);
      await named('Fit').click();
      await page.setViewportSize({ width: 390, height: 800 });
      await expect.poll(overflow, PATIENT).toEqual([false, expect.any(Boolean)]);
      expect(await smallest()).toBeGreaterThan(8.9);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    },
  );
});
