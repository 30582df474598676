/**
 * The report in a real browser fetches nothing, obeys its content policy, has the answer and its proof on the first
 * screen, and has all content visible once its sections are expanded.
 *
 * Uses a Chromium of the system: `CHROMIUM_PATH`, or one of the usual names. Without one the test fails
 * under CI and is skipped elsewhere. Screenshots go to a temporary folder.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Report, renderComparison, renderHunt, renderSizing } from '../../../reports/pages/index.js';
import { png } from '../../../reports/pages/png.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { renderReport, renderSweep } from '../../../src/host/builtin.js';
import { ARGUMENTS, executablePath, SCROLLING } from '../../support/chromium.js';
import { effort } from '../../support/effort.js';
import { foretellIn } from '../../support/foretell.js';
import { models, scenarioOf } from '../../support/small-scenario.js';
import { comparison, sizing } from './fixture-decisions.js';
import { severalClients } from './fixture-edges.js';
import { cleanHunt, crowdedHunt, failingHunt, staleHunt } from './fixture-hunts.js';
import { grid, hockeyStick, manyVariants } from './fixture-sweeps.js';
import { emptyRun, healthyRun, staleRead } from './fixtures.js';

const SCREEN = { width: 1440, height: 900 };
const LAPTOP = { width: 1200, height: 900 };
const PHONE = { width: 390, height: 844 };
const SCREENS_MAX = 6;
const hostile = `<script>alert(1)</script>${'long'.repeat(60)}`;

/** Each entry has a name, a function that renders the report, and the expected verdict labels. */
const reports: readonly (readonly [string, () => Promise<Report>, readonly string[]])[] = [
  ['healthy', () => renderReport(healthyRun()), ['pass']],
  ['failing', () => renderReport(staleRead({ sample: 20_000 })), ['fail']],
  ['empty', () => renderReport(emptyRun()), ['inconclusive']],
  ['crowded', () => renderReport(severalClients()), ['pass']],
  ['hostile', () => renderReport(staleRead({ scenario: hostile })), ['fail']],
  ['sweep', () => renderSweep(hockeyStick()), ['pass']],
  ['sweep of two', () => renderSweep(grid()), ['fail']],
  ['hostile sweep', () => renderSweep({ ...manyVariants(), scenario: hostile }), ['pass']],
  ['comparison', () => renderComparison(comparison()), ['answer']],
  ['sizing', () => renderSizing(sizing()), ['answer']],
  ['hunt', () => renderHunt(failingHunt()), ['fail']],
  ['hunt without a failure', () => renderHunt(cleanHunt()), ['pass']],
  ['hunt without a run', () => renderHunt(staleHunt()), ['fail']],
  ['crowded hunt', () => renderHunt({ ...crowdedHunt(), scenario: hostile }), ['fail']],
];

const SHOP = `duration: 4s
runs: 2
nodes:
  api: { model: service, price: { node: $60/month }, params: { threads: 2, operations: [ wait exponential(20ms) ] } }
clients:
  users: { target: api, arrivals: poisson(40/s), operations: { read: 100% } }
expect: [ p50(users) < 100ms ]`;
/** The kinds of report that have no fixture. The last one joins the results before it. */
const COMMANDS = [
  'limit shop.yaml --jobs 1',
  'size shop.yaml --vary nodes.api.count=1..2 --vary nodes.api.params.threads=1..2 --jobs 1',
  'calibrate shop.yaml --measured rate=40/s,mean=25ms,p99=100ms --jobs 1',
  'cache zipf(100,1) --eviction lru,fifo,sieve --sizes 10,50 --requests 2000',
  'report out/shop',
];

test.runIf(process.env.CI)('there is a Chromium under CI', () => {
  expect(executablePath).toBeDefined();
});

describe.skipIf(executablePath === undefined)('the page in Chromium', () => {
  let browser: Browser;
  /** All reports share one tab, because each new tab starts a process. */
  let page: Page;
  let folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'foretell-report-'));
    browser = await chromium.launch({ executablePath: executablePath!, args: ARGUMENTS, timeout: 0 });
    page = await browser.newPage();
    page.setDefaultTimeout(0); // the test's own limit is enough
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  for (const [name, render, words] of reports) {
    test(`the report: ${name}`, async () => {
      const { files } = await render();
      const file = write(folder, name, files.get('report.html') as string);
      const { complaints, requests } = await open(page, file);
      await page.setViewportSize(SCREEN);
      expect(await page.evaluate(BELOW_THE_FIRST_SCREEN)).toEqual([]);
      expect(await screens(page)).toBeLessThanOrEqual(SCREENS_MAX);
      expect(await page.locator('a:visible').count()).toBe(0);
      await page.evaluate(EXPAND);
      await page.setViewportSize(LAPTOP);
      expect(await page.evaluate(SCROLLING)).toEqual([]);
      for (const width of [1440, 390]) {
        await page.setViewportSize({ width, height: 900 });
        expect(complaints).toEqual([]);
        expect(requests).toEqual([file]);
        expect(await page.locator('.verdict strong').allTextContents()).toEqual(words);
        expect(await page.locator('.verdict').first().isVisible()).toBe(true);
        expect([...(await overflowing(page)), ...(await page.evaluate<string[]>(SCROLLING))]).toEqual([]);
        expect(await page.evaluate(SMALLEST_LABEL)).toBeGreaterThanOrEqual(9);
        const pictures = await page.locator('svg').count();
        expect(pictures).toBe([...files.keys()].filter((path) => path.endsWith('.svg')).length);
        expect(await page.evaluate(EMPTY_PICTURES)).toEqual([]);
        expect(await page.evaluate(CUT_TEXTS)).toEqual([]);
        expect(await page.evaluate(OVERLAPPING_TEXTS)).toEqual([]);
        const shot = join(folder, `${name}-${width}.png`);
        await page.screenshot({ path: shot, fullPage: effort(false, true) });
        expect(statSync(shot).size).toBeGreaterThan(5000);
      }
    });
  }

  test.each(COMMANDS)('nothing scrolls sideways in the report of %s', async (command) => {
    writeFileSync(join(folder, 'shop.yaml'), SHOP);
    const { stdout, stderr } = foretellIn(folder)(...command.split(' '));
    const [path] = /\S+report\.html/.exec(stdout) ?? expect.fail(stdout + stderr);
    await open(page, pathToFileURL(resolve(folder, path)).href);
    await page.evaluate(EXPAND);
    for (const size of [LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      expect(await page.evaluate(SCROLLING)).toEqual([]);
      expect(await overflowing(page)).toEqual([]);
      expect(await page.evaluate(SMALLEST_LABEL)).toBeGreaterThanOrEqual(9);
    }
  });

  test.each([
    ['a report', 'run shop.yaml --jobs 1 --out saved', 'dashboard'],
    ['a document', 'report saved/shop', '1-dashboard'],
  ])('a chart in %s can be saved as SVG, PNG and Vega-Lite', async (_, command, name) => {
    writeFileSync(join(folder, 'shop.yaml'), `name: "</template> & <b>"\n${SHOP}`);
    const { stdout, stderr } = foretellIn(folder)(...command.split(' '));
    const [path] = /\S+report\.html/.exec(stdout) ?? expect.fail(stdout + stderr);
    const { complaints } = await open(page, pathToFileURL(resolve(folder, path)).href);
    const save = async (label: string, extension: string) => {
      const button = page.locator(`[id="${name}"]`).getByRole('button', { name: label });
      expect(await button.isVisible()).toBe(true);
      const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
      expect(download.suggestedFilename()).toBe(`${name}.${extension}`);
      return readFileSync(await download.path());
    };
    const written = (extension: string) =>
      readFileSync(join(folder, `saved/shop/latest/charts/dashboard.${extension}`), 'utf8');
    expect(await page.locator('figure').count()).toBe(await page.locator('.save [value="vl.json"]').count());
    expect(JSON.parse(String(await save('Vega-Lite', 'vl.json')))).toEqual(JSON.parse(written('vl.json')));
    const expected = Buffer.from(await png(written('svg')));
    expect(expected.equals(await png(String(await save('SVG', 'svg'))))).toBe(true);
    // The header has the signature and the size. An empty picture of that size has less than 10 kB.
    const picture = await save('PNG', 'png');
    expect(picture.subarray(0, 24)).toEqual(expected.subarray(0, 24));
    expect(picture.length).toBeGreaterThan(30_000);
    expect(complaints).toEqual([]);
  });

  test('the diagram follows the first screen, and the report works in the dark and in print', async () => {
    const { files } = await renderReport(await reportOf('services/slow-payments.yaml'));
    await open(page, write(folder, 'system', files.get('report.html') as string));
    await page.setViewportSize(SCREEN);
    expect(await page.evaluate(BELOW_THE_FIRST_SCREEN)).toEqual([]);
    expect(await page.locator('.remarks dt').allTextContents()).toEqual(
      expect.arrayContaining(['Cause', 'Replay']),
    );
    const figures = await page.evaluate("[...document.querySelectorAll('figure')].map((e) => e.id)");
    expect((figures as string[]).slice(0, 2)).toEqual(['dashboard', 'system-graph']);
    expect(await screens(page)).toBeLessThanOrEqual(SCREENS_MAX);

    expect(await page.locator('.checks + .phases th small').count()).toBeGreaterThan(1);
    expect(await page.textContent('.verdict')).toMatch(/^fail \d of \d expectations? fails?\.$/);
    const { x, y, width, height } = (await page.locator('#dashboard svg').boundingBox())!;
    expect(
      await page.evaluate(
        `document.elementFromPoint(${x + width / 2}, ${y + height / 2}).firstChild.outerHTML`,
      ),
    ).toMatch(/^<title>.*shoppers: /s);

    const colours = async (media: 'screen' | 'print', colorScheme: 'light' | 'dark') => {
      await page.emulateMedia({ media, colorScheme });
      return page.evaluate(COLOURS);
    };
    const light = { isPaperDark: false, isInkDark: true, isChartInverted: false };
    expect(await colours('screen', 'dark')).toEqual({
      isPaperDark: true,
      isInkDark: false,
      isChartInverted: true,
    });
    expect(await colours('print', 'dark')).toEqual(light);
    await page.setViewportSize({ width: 680, height: 1000 }); // the printable width of A4
    expect(await page.evaluate(SCROLLING)).toEqual([]);
    expect(await colours('screen', 'light')).toEqual(light);

    await page.setViewportSize(PHONE);
    expect(await page.evaluate(SCROLLING)).toEqual([]);
    const diagramWidth = async () => (await page.locator('#system-graph .phone').boundingBox())!.width;
    const fitted = await diagramWidth();
    await page.locator('#system-graph').getByLabel('3×').check();
    expect(await diagramWidth()).toBeCloseTo(3 * fitted, 0);
    expect([await page.evaluate(SCROLLING), await overflowing(page)]).toMatchObject([{ length: 1 }, []]);
    await page.locator('#system-graph').getByLabel('Fit').check();
    expect(await diagramWidth()).toBe(fitted);
    // Negative control: the charts for a page are too small on a phone.
    await page.evaluate("document.querySelectorAll('.phone').forEach((e) => e.remove())");
    expect(await page.evaluate(SMALLEST_LABEL)).toBeLessThan(7);
    await page.evaluate('scrollTo(0, 0)');

    // Negative control: expanded sections make the report longer, and a tall heading pushes the chart down.
    await page.evaluate(EXPAND);
    await page.setViewportSize(SCREEN);
    expect(await screens(page)).toBeGreaterThan(SCREENS_MAX);
    await page.evaluate("document.querySelector('main').style.paddingTop = '600px'");
    expect(await page.evaluate(BELOW_THE_FIRST_SCREEN)).toContain('svg');

    await page.setViewportSize(LAPTOP);
    expect(await page.evaluate(SCROLLING)).toEqual([]);
    // Negative control: a chart and a table that are wider than their columns.
    await page.addStyleTag({ content: '#dashboard svg, .summary > .phases table { min-width: 700px }' });
    expect(await page.evaluate(SCROLLING)).toHaveLength(2);
  });

  test('control: a page that runs scripts, fetches or overflows is detected', async () => {
    const { files } = await renderReport(emptyRun());
    const html = (files.get('report.html') as string).replace(
      '</main>',
      '<script>alert(1)</script><img src="https://example.org/x.png"><p style="white-space: nowrap; max-width: none">' +
        'long '.repeat(300) +
        '</p><svg width="100" height="60"><text x="90" y="50">cut off</text><text x="2" y="24">one</text><text x="9" y="26">two</text></svg></main>',
    );
    const { complaints } = await open(page, write(folder, 'bad', html));
    expect(complaints.some((text) => /script/i.test(text) && /Content Security Policy/i.test(text))).toBe(
      true,
    );
    expect(complaints.some((text) => /image/i.test(text) && /Content Security Policy/i.test(text))).toBe(
      true,
    );
    expect(await overflowing(page)).not.toEqual([]);
    expect(await page.evaluate(CUT_TEXTS)).toEqual(['cut off']);
    expect(await page.evaluate(OVERLAPPING_TEXTS)).toEqual(['one / two']);
  });
});

function write(folder: string, name: string, html: string): string {
  const path = join(folder, name, 'report.html');
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, html);
  return pathToFileURL(path).href;
}

async function open(page: Page, url: string) {
  for (const event of ['console', 'pageerror', 'dialog', 'request']) page.removeAllListeners(event);
  const complaints: string[] = [];
  const requests: string[] = [];
  page.on('console', (message) => complaints.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => complaints.push(`page error: ${error.message}`));
  page.on('dialog', (dialog) => {
    complaints.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => {
    if (!request.url().startsWith('data:')) requests.push(request.url());
  });
  await page.goto(url, { waitUntil: 'load' });
  return { complaints, requests };
}

/** Elements that extend past the window, unless they are in a scrolling container. */
function overflowing(page: Page): Promise<string[]> {
  return page.evaluate(`(() => {
    const width = document.documentElement.clientWidth;
    const wide = [...document.querySelectorAll('body *')]
      .filter((e) => e.closest('.scroll') === null || e.matches('.scroll'))
      .filter((e) => e.getBoundingClientRect().right > width + 1)
      .map((e) => e.tagName + ' ' + (e.textContent ?? '').slice(0, 40));
    return document.documentElement.scrollWidth > width ? ['the page itself', ...wide] : wide;
  })()`);
}

/** The report data of one run of a scenario of the repository. */
async function reportOf(file: string) {
  const scenario = scenarioOf(file, { 'clients.shoppers.arrivals': 'poisson(200/s)', duration: '100s' });
  const seeds = [scenario.seed];
  const experiment = createExperiment(scenario, models, { seeds, version: 'test', file, follow: 'system' });
  experiment.add(runOne(scenario, models, scenario.seed));
  return (await experiment.concludeWithCause()).report;
}

const screens = async (page: Page): Promise<number> =>
  Number(await page.evaluate('document.documentElement.scrollHeight')) / SCREEN.height;

const EXPAND = "document.querySelectorAll('details').forEach((e) => { e.open = true; })";

/** The parts of the overview that do not end on the first screen. Below a table of phases, the findings need only begin there. */
const BELOW_THE_FIRST_SCREEN = `[...document.querySelectorAll('.overview :is(.question, .verdict, .warnings, .checks, .summary > .phases, .remarks:not(.phases ~ *), .remarks dt:first-child, svg)')]
  .filter((e) => e.getBoundingClientRect().bottom > innerHeight)
  .map((e) => e.tagName === 'svg' ? 'svg' : e.className)`;

const COLOURS = `(() => {
  const isDark = (colour) => colour.match(/\\d+/g).slice(0, 3).every((value) => value < 80);
  const { color, backgroundColor } = getComputedStyle(document.body);
  const { filter } = getComputedStyle(document.querySelector('svg'));
  return { isPaperDark: isDark(backgroundColor), isInkDark: isDark(color), isChartInverted: filter.includes('invert') };
})()`;

/** Each picture that is shown, with its box and its SVG. */
const PICTURES = `[...document.querySelectorAll('.picture > *')]
  .filter((e) => e.checkVisibility())
  .map((e) => [e.getBoundingClientRect(), e.src ? new DOMParser().parseFromString(decodeURIComponent(e.src.replace(/.*?,/, '')), 'image/svg+xml').firstChild : e])`;

const EMPTY_PICTURES = `${PICTURES}
  .filter(([box, svg]) => box.width < 100 || (box.height * svg.viewBox.baseVal.width) / box.width < 100)
  .map(([box]) => box.width + ' x ' + box.height)`;

/** The size of the smallest text in any picture, in pixels of the screen. */
const SMALLEST_LABEL = `Math.min(...${PICTURES}.flatMap(([box, svg]) => [...svg.querySelectorAll('text')]
  .map((e) => parseFloat(e.getAttribute('font-size')) * box.width / svg.viewBox.baseVal.width)))`;

/** Texts of a picture that reach past its edges. */
const CUT_TEXTS = `[...document.querySelectorAll('svg')].flatMap((svg) => {
  const frame = svg.getBoundingClientRect();
  return [...svg.querySelectorAll('text')]
    .filter((e) => {
      const box = e.getBoundingClientRect();
      return box.width > 0 && (box.left < frame.left - 1 || box.right > frame.right + 1 || box.top < frame.top - 1 || box.bottom > frame.bottom + 1);
    })
    .map((e) => e.textContent);
})`;

/** Pairs of overlapping texts in a chart. A text and its white outline count as one. */
const OVERLAPPING_TEXTS = `[...document.querySelectorAll('svg')].flatMap((svg) => {
  const texts = [...svg.querySelectorAll('text')]
    .map((e) => ({ text: e.textContent, box: e.getBoundingClientRect() }))
    .filter(({ text, box }) => text !== '' && box.width > 0);
  const within = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.3 * Math.min(a.height, b.height);
  return texts.flatMap((a, i) =>
    texts.slice(i + 1).filter((b) => a.text !== b.text && within(a.box, b.box)).map((b) => a.text + ' / ' + b.text),
  );
})`;
