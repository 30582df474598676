/**
 * Tests the page of `foretell open` in Chromium, offline. In CI, the report's browser test fails if Chromium is
 * missing.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateSync, inflateSync } from 'node:zlib';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { ARGUMENTS, executablePath } from '../../support/chromium.js';
import { effort } from '../../support/effort.js';
import { foretellIn } from '../../support/foretell.js';
import { partOf } from '../../support/part.mjs';
import { files, urlOf } from '../../support/small-scenario.js';

const SHIPPED = effort(
  ['regressions/raft-leaving-node-stands.yaml', 'services/charged-twice.yaml'],
  partOf(files),
);

const SHOP = `# </script><!-- $& stays a comment
question: Is <i>this</i> text?
duration: 4s
runs: 3
nodes:
  api: { model: service, params: { threads: 4, operations: [ call db.read ] } }
  db: { model: service, params: { operations: [ wait exponential(5ms) ] } }
clients:
  users: { target: api, arrivals: poisson(50/s), operations: { read: 100% }, timeout: 100ms }
expect:
  - availability(users) > 90%
`;

const folder = mkdtempSync(join(tmpdir(), 'foretell-page-'));
const foretell = foretellIn(folder);
afterAll(() => rmSync(folder, { recursive: true }));

describe.skipIf(executablePath === undefined)('in Chromium', () => {
  let browser: Browser;
  let page: Page;
  /** Console messages, page errors and network requests. Every test must leave this list empty. */
  const problems: string[] = [];

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: executablePath!, args: ARGUMENTS, timeout: 0 });
    page = await browser.newPage({ offline: true, viewport: { width: 1440, height: 900 } });
    page.setDefaultTimeout(effort(120_000, 1_200_000));
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    page.on(
      'request',
      (request) => /^(blob:|data:|file:.*\.html$)/.test(request.url()) || problems.push(request.url()),
    );
    writeFileSync(join(folder, 'shop.yaml'), SHOP);
    await open('shop.yaml');
  });
  afterAll(() => browser.close());
  afterEach(() => expect(problems.splice(0)).toEqual([]));

  async function open(file: string, ...options: string[]) {
    expect(foretell('open', file, ...options, '--out', 'page.html').status).toBe(0);
    await page.goto(pathToFileURL(join(folder, 'page.html')).href);
  }
  const waitForText = (selector: string, hasText: string | RegExp) =>
    page.locator(selector, { hasText }).first().waitFor();
  const named = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first();
  const stop = () => page.evaluate("run.textContent === 'Stop' && run.click()");
  const goTo = (fragment: string) =>
    page.evaluate(
      `new Promise((changed) => { onhashchange = () => changed(); location.hash = '${fragment}'; })`,
    );
  const linkTo = (text: string) => `#design=${deflateSync(text).toString('base64url')}`;

  /** Waits for the runs to finish, and returns the verdict and digest that the page shows. */
  async function resultOfPage() {
    await page.waitForSelector('[data-stage=complete], [data-stage=refined]');
    await stop();
    return (await page.textContent('#as-written'))!.split(': ')[1];
  }
  function resultOfCommand(...args: string[]) {
    const { verdict, digest } = JSON.parse(
      foretell('run', ...args, '--json', '--no-report', '--jobs', '1').stdout,
    );
    return `${verdict.toUpperCase()}, digest ${digest}`;
  }
  async function saved(name: string | RegExp) {
    const [download] = await Promise.all([page.waitForEvent('download'), named(name).click()]);
    await download.saveAs(join(folder, 'saved.yaml'));
    return readFileSync(join(folder, 'saved.yaml'), 'utf8');
  }

  test('a scenario is embedded as text, not as markup, and runs', async () => {
    expect(await resultOfPage()).toBe(resultOfCommand('shop.yaml'));
    expect(await saved('Save YAML')).toBe(SHOP);
    await waitForText('#question', 'Is <i>this</i> text?');
    await waitForText('[data-name="api → db"]', /\/s.*p\d\d/);
  });

  test('the first slider sets the load and updates the scenario text', async () => {
    await named('Keep to compare').click();
    await page.getByRole('slider').first().press('ArrowRight');
    expect(await resultOfPage()).toBe(
      resultOfCommand('shop.yaml', '--set', 'clients.users.arrivals=poisson(55/s)'),
    );
    expect(await saved('Save YAML')).toBe(SHOP.replace('50/s', '55/s'));
    await waitForText('#kept', 'availability(users)');
    await waitForText('#phases td small', /\/s$/);
  });

  test('the inspector shows metrics, and its controls edit the text, also for default values', async () => {
    const before = await saved('Save YAML');
    await named(/^node api/).click();
    await waitForText('#part-metrics', /Threads[\d.]+ % busy/);
    await page.getByRole('slider', { name: 'Threads' }).press('ArrowRight');
    await page.getByRole('slider', { name: 'Threads' }).press('ArrowRight');
    await page.getByRole('slider', { name: 'Replicas' }).press('ArrowRight');
    await named(/^link api → db/).press('Enter');
    await waitForText('#part-metrics', /Requests[\d.]+\/s/);
    const timeout = page.getByRole('combobox', { name: 'Timeout' });
    expect(await timeout.inputValue()).toBe('10s');
    await timeout.fill('80ms');
    await timeout.press('Enter');
    await timeout.press('Escape');
    expect(await page.getAttribute(':focus', 'data-name')).toBe('api → db');
    await page.keyboard.press('Enter');
    const shown = await resultOfPage();
    expect(await saved('Save YAML')).toBe(
      before.replace(
        'service, params: { threads: 4',
        'service, count: 2, calls: { db: { timeout: 80ms } }, params: { threads: 6',
      ),
    );
    expect(shown).toBe(resultOfCommand('saved.yaml'));
    await named('Undo').click();
    await expect.poll(() => timeout.inputValue(), { timeout: 60_000 }).toBe('10s');
    // The calls that a later fault loses must time out within the run.
    await timeout.fill('1s');
    await timeout.press('Enter');
  });

  test('an edit makes the results stale at once, and shows progress', async () => {
    const state = `[...['graph', 'lead'].map((id) => getComputedStyle(document.getElementById(id)).opacity < 1),
      !progress.hidden, verdict.querySelector('.provisional') !== null]`;
    await resultOfPage();
    expect(await page.evaluate(state)).toEqual([false, false, false, false]);
    const edit = `document.querySelector('#load input').dispatchEvent(new Event('input'))`;
    expect(await page.evaluate(`${edit}, ${state}`)).toEqual([true, true, true, true]);
    await resultOfPage();
  });

  test('an edit shows a provisional chart, which the final chart replaces', async () => {
    await resultOfPage();
    await page.waitForSelector('#lead figure:not(.outdated, .provisional) svg');
    const first = await page.evaluate(`new Promise((done) => {
      document.querySelector('#load input').dispatchEvent(new Event('input'));
      new MutationObserver((_, observer) => {
        const figure = lead.querySelector('figure:not(.outdated):has(svg)');
        if (!figure) return;
        observer.disconnect();
        done([getComputedStyle(figure).outlineStyle, figure.textContent]);
      }).observe(lead, { subtree: true, childList: true });
    })`);
    expect(first).toEqual(['dashed', expect.stringContaining('Provisional result after 1 run.')]);
    await resultOfPage();
    expect(await page.textContent('#lead figure:not(.provisional) svg')).not.toContain('Provisional');
  });

  test('faults are added at the selected time, by mouse and by keyboard', async () => {
    await page.getByRole('tab', { name: 'Inspector' }).press('ArrowRight');
    await page.fill('#time', '1');
    await page.fill('#lasting', '1');
    await named('Crash').dragTo(named(/^node db/));
    await page.fill('#time', '2.5');
    await named('Cut link').press('Enter');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    const shown = await resultOfPage();
    expect(await saved('Save YAML')).toContain(
      '  - { at: 1s, for: 1s, crash: db/1 }\n  - { at: 2.5s, for: 1s, degrade: db/1, to: api, loss: 100% }',
    );
    expect(shown).toBe(resultOfCommand('saved.yaml'));
    expect(shown).toMatch(/^FAIL/);
  });

  test('the table of phases is that of the report', async () => {
    // Further runs may change the run that is shown.
    await page.evaluate(`keep.click(); new Promise((done) => {
      new MutationObserver((_, observer) => {
        if (document.body.dataset.stage !== 'complete') return;
        observer.disconnect();
        done(run.click());
      }).observe(document.body, { attributes: true });
      run.click();
    })`);
    const { files } = JSON.parse(foretell('run', 'saved.yaml', '--json', '--jobs', '1').stdout);
    const rows = await page.evaluate<string[]>(
      "[...phases.querySelectorAll('tbody tr')].map(({ cells }) => [...cells].map((e) => e.innerHTML).join(' | '))",
    );
    expect(rows.length).toBeGreaterThan(3);
    expect(readFileSync(join(folder, files.markdown), 'utf8')).toContain(
      `* |\n| ${rows.join(' |\n| ')} |\n\n`,
    );
  });

  test('the dashboard shows the values of the time under the pointer', async () => {
    const steps = page.locator('#chart-dashboard:not(.outdated) [data-values*="users:"]');
    await steps.and(page.locator('[data-values*="crash"]')).hover();
    expect(await page.textContent('#tooltip')).toMatch(/^1–.*users: failed 100\s%/s);
    expect(await page.isVisible('#tooltip')).toBe(true);
    await steps.nth(3).hover();
    expect(await page.textContent('#tooltip')).toMatch(/users: failed 0\s%/);
    await page.hover('#question');
    expect(await page.isVisible('#tooltip')).toBe(false);
    expect(await page.textContent('#legend')).toMatch(/users: operations.*failed.*fault/);
  });

  test('the diagram shows the load and the faults of the selected moment', async () => {
    const at = async (time_s: string) => {
      await page.fill('#time', time_s);
      return Promise.all(['db', 'api → db'].map((name) => page.textContent(`[data-name="${name}"]`)));
    };
    expect((await at('0.5')).join()).not.toMatch(/crashed|fail/);
    expect(await at('1.5')).toEqual([
      expect.stringContaining('crashed'),
      expect.stringContaining('100 % fail'),
    ]);
    // The summary is that of the fault's phase.
    await at('0.5');
    await named('Summary').click();
    expect(await page.textContent('[data-name="api → db"]')).toContain('100 % fail');
  });

  test('steps go forwards and backwards, through the run and through an operation', async () => {
    const current = () => page.textContent('#steps [aria-current=true]');
    await page.getByRole('tab', { name: 'Steps' }).click();
    const first = await current();
    await named('Forward').press('Enter');
    expect(await current()).not.toBe(first);
    await named('Back').press('Enter');
    expect(await current()).toBe(first);
    await page.selectOption(
      '#walks',
      await page.locator('#walks option', { hasText: 'median' }).textContent(),
    );
    await page.press('#position', 'End');
    expect(await current()).toMatch(/users.* ends after/);
    await waitForText('.part.current', 'users');
  });

  test('charts can be saved, and the page fits a phone screen', async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.locator('#charts').scrollIntoViewIfNeeded();
    expect(await saved(/as SVG$/)).toMatch(/^<svg.*<text/s);
    expect(await saved(/as PNG$/)).toMatch(/^.PNG/);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    await page.setViewportSize({ width: 1440, height: 900 });
  });

  test('another copy of the page opens the address', async () => {
    const before = await resultOfPage();
    foretell('open', '--out', 'other.html');
    await page.goto(pathToFileURL(join(folder, 'other.html')).href + new URL(page.url()).hash);
    expect(await resultOfPage()).toBe(before);
  });

  test('the editor shows help, errors and completions', async () => {
    await named('Edit YAML').click();
    await page.locator('.cm-content').getByText('threads', { exact: true }).hover();
    await waitForText('.help', 'processes concurrently');
    await page.press('.cm-content', 'Control+End');
    await page.keyboard.type('warm');
    await waitForText('#problems', /Line 16: expected/);
    await page.getByRole('option', { name: 'warmUp' }).click();
    await page.keyboard.type('500ms');
    const shown = await resultOfPage();
    expect(await saved('Save YAML')).toMatch(/\nwarmUp: 500ms$/);
    expect(shown).toBe(resultOfCommand('saved.yaml'));
  });

  test.each([
    ['a custom model', linkTo(SHOP.replace('service', './mine.js')), '#problems', 'cannot load custom code'],
    ['a plugin', linkTo(`${SHOP}plugins: [./mine.js]`), '#status', 'plugins ./mine.js cannot be loaded'],
    ['many nodes', linkTo(SHOP.replace('db: {', 'db: { count: 2001,')), '#status', 'has 2,003 nodes'],
    ['a long run', linkTo(SHOP.replace('4s', '10h')), '#status', 'events in a run'],
    [
      'a data file',
      linkTo(SHOP.replace('exponential(5ms)', 'empirical("a.txt")')),
      '#problems',
      'only the data files',
    ],
    ['too much text', linkTo('#'.repeat(70_000)), '#notice', 'at most 64 KiB'],
    ['a truncated end', linkTo(SHOP).slice(0, -9), '#notice', 'damaged'],
  ])('a link with %s is refused', async (_, fragment, where, why) => {
    await goTo(fragment);
    await waitForText(where, why);
  });

  describe('a reload', () => {
    const FILE = SHOP.replace('exponential(5ms)', 'empirical("waits.txt")').replace('runs: 3', 'runs: 1');
    const MOVE = `const input = document.querySelector('#load input'); input.stepUp(); input.dispatchEvent(new Event('input'))`;
    const inAddress = () =>
      inflateSync(Buffer.from(/#design=([\w-]+)/.exec(page.url())[1], 'base64url')).toString();
    /** Opens the editor, and returns its text. */
    async function shown() {
      await page.waitForSelector('.cm-line:nth-child(2)', { state: 'attached' });
      if (!(await page.isVisible('#source'))) await named('Edit YAML').click();
      await page.waitForSelector('.cm-line:nth-child(11)');
      return (await page.locator('.cm-line').allTextContents()).join('\n');
    }
    async function start(text, ...options) {
      writeFileSync(join(folder, 'waits.txt'), '1ms\n2ms\n9ms\n');
      writeFileSync(join(folder, 'mine.yaml'), text);
      await open('mine.yaml', ...options);
      await shown();
    }

    test('keeps an edit in the moment before it, with the settings, the data files and the name', async () => {
      await start(FILE, '--set', 'nodes.api.params.threads=7');
      expect(page.url()).not.toContain('#');
      const before = await saved('Save YAML');
      expect(before).toContain('threads: 7');
      await Promise.all([
        page.waitForEvent('load'),
        page.evaluate(`${MOVE}; setTimeout(() => location.reload())`),
      ]);
      const result = await resultOfPage();
      expect(await saved('Save YAML')).toBe(before.replace('50/s', '55/s'));
      expect(result).toBe(resultOfCommand('saved.yaml'));
      expect(await page.title()).toBe('mine.yaml – Foretell');
      await named('Undo').click();
      await page.waitForURL(/html$/);
      expect(await saved('Save YAML')).toBe(before);
    });

    test('keeps a move after a link was opened, and invalid YAML', async () => {
      await start(SHOP);
      await goTo(linkTo(SHOP));
      await page.reload();
      await shown();
      expect(inAddress()).toBe(SHOP);
      await page.press('#load input', 'ArrowRight');
      await page.reload();
      expect(await shown()).toBe(SHOP.replace('50/s', '55/s'));
      await page.press('.cm-content', 'Control+End');
      await page.keyboard.type('ü: [');
      await page.reload();
      await waitForText('#problems', 'Line 12');
      expect(await shown()).toBe(`${SHOP.replace('50/s', '55/s')}ü: [`);
    });

    test('shows a file that has changed, and Undo restores the edit', async () => {
      const edited = await shown();
      writeFileSync(join(folder, 'mine.yaml'), FILE);
      foretell('open', 'mine.yaml', '--out', 'page.html');
      await page.reload();
      await waitForText('#notice', 'mine.yaml has changed');
      expect(await shown()).toBe(FILE);
      await named('Undo').click();
      expect(await shown()).toBe(edited);
    });

    test('gives a link neither the data files nor an unasked long run', async () => {
      await goTo(linkTo(FILE));
      await page.reload();
      await waitForText('#problems', 'only the data files');
      await goTo(linkTo(SHOP.replace('4s', '10h')));
      await page.reload();
      await waitForText('#status', 'events in a run');
    });

    test.runIf(effort(false, true))(
      'needs few changes of the address for many edits, and asks if the address lacks the design',
      async () => {
        await start(SHOP);
        const asks = () => page.evaluate("!dispatchEvent(new Event('beforeunload', { cancelable: true }))");
        await page.evaluate('changes = 0; navigation.oncurrententrychange = () => changes++');
        await page.press('.cm-content', 'Control+End');
        await page.keyboard.type('#'.repeat(250));
        await expect.poll(asks, { timeout: 60_000 }).toBe(false);
        expect(inAddress()).toBe(SHOP + '#'.repeat(250));
        // Safari's limit is 100 in 30 s, and Chromium's 200 in 10 s.
        const [changes, elapsedMs] = await page.evaluate('[changes, performance.now()]');
        expect(changes).toBeLessThan(40 + elapsedMs / 500);
        await page.keyboard.insertText('#'.repeat(70_000));
        await resultOfPage();
        expect(await asks()).toBe(true);
        await named('Undo').click();
        await expect.poll(asks, { timeout: 60_000 }).toBe(false);
      },
    );
  });

  test('a link with a name that only earlier versions know opens with its text and the usual error', async () => {
    const text = SHOP.replace('threads: 4', 'threads: 4, queue: 5');
    await goTo(linkTo(text));
    await page.locator('#problems button', { hasText: /Line 6: expected .*"queue"/ }).click();
    await waitForText('.cm-content', 'threads: 4, queue: 5');
    expect(await saved('Save YAML')).toBe(text);
  });

  test('a file without a duration gets more runs, and their command gives the same result', async () => {
    writeFileSync(join(folder, 'times.txt'), '1ms\n2ms\n15ms\n');
    writeFileSync(
      join(folder, 'short.yaml'),
      `nodes: { server: { model: queueing/station, params: { service: 'empirical("times.txt")' } } }
clients: { users: { target: server, arrivals: poisson(20/s), operations: { request: 100% } } }`,
    );
    await open('short.yaml');
    await page.waitForSelector('[data-stage=refined]');
    await stop();
    const command = (await page.textContent('#section-reproduce code'))!.split(' ').slice(2);
    expect(await page.textContent('#section-reproduce table')).toContain(
      resultOfCommand(...command)
        .split(' ')
        .at(-1),
    );
  });

  test('the page shows no inconclusive verdict while more runs can decide it', async () => {
    writeFileSync(
      join(folder, 'rare.yaml'),
      SHOP.replace('4s', '1s\ncontinue: false').replace(/availability.*/, 'p99(users) < 90ms'),
    );
    expect(resultOfCommand('rare.yaml')).toMatch(/^INCONCLUSIVE/);
    await page.addInitScript(`window.seen = new Set();
      new MutationObserver(() => seen.add(document.querySelector('.badge')?.textContent))
        .observe(document, { childList: true, subtree: true })`);
    await open('rare.yaml');
    await waitForText('.badge', /^Pass$/);
    expect(await page.evaluate('[...seen].filter(Boolean)')).toEqual(['Running', 'Pass']);
  });

  test('control: the content security policy blocks other scripts, and the violation is recorded', async () => {
    await page.evaluate(
      "document.body.append(Object.assign(document.createElement('script'), { text: '0' }))",
    );
    await expect
      .poll(() => problems.splice(0).join(), { timeout: 60_000 })
      .toContain('Content Security Policy');
  });

  test('a button applies a remedy and compares the results, and another reverts it', async () => {
    const text = SHOP.replace('timeout: 100ms', 'timeout: 6ms');
    writeFileSync(join(folder, 'hasty.yaml'), text);
    foretell('open', 'hasty.yaml', '--out', 'hasty.html');
    // The environment of the tests turns the search off.
    const path = join(folder, 'hasty.html');
    writeFileSync(path, readFileSync(path, 'utf8').replace('"advice":false', '"advice":true'));
    await page.goto(pathToFileURL(path).href);
    await named(/^Apply.*timeout/).click();
    expect(await resultOfPage()).toMatch(/^PASS/);
    expect(await page.textContent('#effects')).toMatch(/fail → pass.*% → [\d.]+\s%/s);
    expect((await saved('Save YAML')).replace(/timeout: \w+/, 'timeout: 6ms')).toBe(text);
    await named('Revert').click();
    await stop();
    expect(await saved('Save YAML')).toBe(text);
    expect(await page.isVisible('#applied')).toBe(false);
  });

  test.each(SHIPPED)('the digest of %s matches that of the command line', async (path) => {
    await open(urlOf(path).pathname);
    expect(await resultOfPage()).toBe(resultOfCommand(urlOf(path).pathname));
  });
});
