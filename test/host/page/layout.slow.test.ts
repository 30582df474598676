/** Checks the layout of the page of `foretell open` by its geometry in Chromium. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ARGUMENTS, executablePath, SCROLLING } from '../../support/chromium.js';
import { foretellIn } from '../../support/foretell.js';

const range = (length: number) => Array.from({ length }, (_, i) => i);
const service = (name: string, calls: readonly string[]) =>
  `  ${name}: { model: service, count: 2, params: { threads: 8, operations: [ ${['compute 1ms', ...calls.map((to) => `call ${to}`)]} ] } }`;
const scenario = (nodes: readonly string[], rest: string) => `
question: Does the system keep its latency objective while one of its most important dependencies is slow, and does it recover afterwards?
duration: 4s
nodes:
${nodes.join('\n')}
clients:
  users: { target: api, arrivals: poisson(50/s), operations: { read: 100% } }
${rest}`;

const SCENARIOS = {
  'one store': scenario(['  api: { model: consensus/raft, count: 3 }'], 'expect: [ linearizable(users) ]'),
  '25 groups that fail': scenario(
    [
      service(
        'api',
        range(6).map((i) => `service-${i}`),
      ),
      ...range(6).map((i) =>
        service(
          `service-${i}`,
          range(3).map((j) => `backend-${i}-${j}`),
        ),
      ),
      ...range(18).map((n) => service(`backend-${Math.floor(n / 3)}-${n % 3}`, [])),
    ],
    'faults: [ { at: 1s, for: 2s, slow: backend-2-1, by: 500 } ]\nexpect: [ p90(users) < 100ms ]',
  ),
};
const FIRST_SCREEN = ['#question', '#verdict', '#graph', '#load input', '#time', '[role=tablist]'];
/** The height of the main chart's title and first panel. */
const CHART_HEAD = 170;

interface Box {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

const areaOf = ({ left, top, right, bottom }: Box) => (right - left) * (bottom - top);
const isInside = (a: Box, b: Omit<Box, 'name'>) =>
  areaOf(a) > 0 &&
  a.left >= b.left - 1 &&
  a.top >= b.top - 1 &&
  a.right <= b.right + 1 &&
  a.bottom <= b.bottom + 1;
/** The box of a text includes the space above and below its letters, so boxes may share this part of their height. */
const LEADING = 0.2;
const overlap = (a: Box, b: Box) =>
  Math.min(a.right, b.right) > Math.max(a.left, b.left) &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) >
    LEADING * Math.min(a.bottom - a.top, b.bottom - b.top);

describe.skipIf(executablePath === undefined)('in Chromium', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-layout-'));
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: executablePath!, args: ARGUMENTS, timeout: 0 });
    page = await browser.newPage({ offline: true });
    page.setDefaultTimeout(120_000);
  });
  afterAll(async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  });

  const boxes = (selector: string): Promise<Box[]> =>
    page.evaluate(`[...document.querySelectorAll('${selector}')].map((each) =>
      ({ ...each.getBoundingClientRect().toJSON(), name: each.id || each.textContent || each.tagName }))`);
  const painted = () =>
    page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');

  /** Lists everything that is wrong with the layout at this size of the window. */
  async function problemsAt(width: number, height: number): Promise<string[]> {
    await page.setViewportSize({ width, height });
    await painted();
    const isWide = width > height;
    const screen = { left: 0, top: 0, right: width, bottom: isWide ? height : Infinity };
    const main = await Promise.all(FIRST_SCREEN.map(async (selector) => (await boxes(selector))[0]!));
    const [graph] = await boxes('#graph');
    const [scrolled = graph] = await boxes('#graph.scrolls > svg');
    const texts = await boxes('#graph text');
    const overlapping = (all: readonly Box[]) =>
      all.flatMap((a, i) =>
        all.slice(0, i).flatMap((b) => (overlap(a, b) ? `${a.name} overlaps ${b.name}` : [])),
      );
    return [
      ...FIRST_SCREEN.filter((_, i) => !isInside(main[i]!, screen)).map(
        (name) => `${name} is off the screen`,
      ),
      ...(await boxes('#graph .part'))
        .filter((part) => !isInside(part, scrolled!))
        .map(({ name }) => `${name} is outside the diagram`),
      ...(await boxes('#lead svg')).flatMap(({ top }) =>
        top + CHART_HEAD > screen.bottom ? 'the chart is off the screen' : [],
      ),
      ...(isWide && graph!.bottom - graph!.top < height / 3 ? ['the diagram is too low'] : []),
      ...(await page.evaluate<string[]>(SCROLLING)).map((text) => `${text} scrolls sideways`),
      ...overlapping(texts),
      ...overlapping(main),
      ...overlapping(await boxes('#ticks small')),
      ...((await page.evaluate<number>('document.documentElement.scrollWidth')) > width
        ? ['the page is too wide']
        : []),
    ];
  }

  test.each(Object.entries(SCENARIOS))('the layout of %s is correct', async (_, text) => {
    writeFileSync(join(folder, 'a.yaml'), text);
    expect(foretellIn(folder)('open', 'a.yaml', '--out', 'page.html').status).toBe(0);
    await page.goto(pathToFileURL(join(folder, 'page.html')).href);
    await page.waitForSelector('[data-stage=complete], [data-stage=refined]');
    await page.evaluate("run.textContent === 'Stop' && run.click()");
    await page.waitForSelector('#lead svg');
    await page.evaluate("for (const each of tables.querySelectorAll('details')) each.open = true");
    expect(await problemsAt(390, 800)).toEqual([]);
    const smallestLabel = () =>
      page.evaluate(
        "Math.min(...[...lead.querySelectorAll('text')].map((e) => Math.hypot(e.getScreenCTM().a, e.getScreenCTM().b) * parseFloat(e.getAttribute('font-size'))))",
      );
    await expect.poll(smallestLabel, { timeout: 120_000 }).toBeGreaterThanOrEqual(9);
    expect(await page.evaluate("lead.querySelector('.chart').scrollWidth")).toBeLessThan(390);
    expect(await problemsAt(1200, 900)).toEqual([]);
    expect(await problemsAt(1440, 900)).toEqual([]);
    // The browser reports positions in single precision.
    const heights = (await boxes('#graph text')).map(({ top, bottom }) => Number((bottom - top).toFixed(3)));
    expect(Math.min(...heights)).toBeGreaterThanOrEqual(10);
    expect(await page.isVisible('#editor')).toBe(false);

    await page.click('#fold');
    await page.click('[data-name=api]');
    await page.fill('#time', '2');
    expect(await page.isVisible('#editor')).toBe(true);
    expect(await problemsAt(1440, 900)).toEqual([]);
    await page.click('#tab-results');
    await page.setViewportSize({ width: 1280, height: 800 });
    expect(await page.evaluate(SCROLLING)).toEqual([]);
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.click('#tab-inspector');
    const [[panel], [replicas]] = await Promise.all([boxes('#panel'), boxes('#parameters .parameter')]);
    expect(isInside(replicas!, panel!)).toBe(true);
  });

  test.each([
    ['#answer { height: 900px }', /#time is off the screen/],
    ['#graph .part { scale: 2 }', /is outside the diagram/],
    ['#graph text { font-size: 30px }', /overlaps/],
    ['#graph { max-height: 100px !important }', /diagram is too low/],
    ['#lead { margin-top: 200px }', /chart is off the screen/],
    ['#results { display: block } #phases table { width: 900px }', /scrolls sideways/],
    ['#report { width: 2000px }', /too wide/],
  ])('control: the style %s is detected', async (content, problem) => {
    const style = await page.addStyleTag({ content });
    expect((await problemsAt(1440, 900)).join()).toMatch(problem);
    await style.evaluate((element) => element.remove());
  });
});
