/** Benchmarks of the browser page and of the npm scripts. The latter read CPU times from `/proc`, so they need Linux. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { sumOf } from '../../src/kernel/collect.js';

interface WaitRow {
  readonly unit: string;
  /** Returns seconds. `checkout` is measured, `old` supplies the scenario, and `folder` is empty. */
  readonly measure: (checkout: string, folder: string, old: string) => Promise<number>;
}

const VERDICT = '#verdict .badge:not([data-verdict=pending])';
const FINAL_VERDICT = `${VERDICT}:not(.provisional)`;
/** An edit marks the chart as outdated at once, and only a chart of the edited scenario removes the mark. */
const CHART = '#lead figure:not(.outdated) svg';
const FINAL_CHART =
  ':is([data-stage=complete], [data-stage=refined]) #lead figure:not(.outdated, .provisional) svg';
const TICKS_PER_SECOND = 100;
const TIMEOUT_MS = 300_000;

export const WAITS: Readonly<Record<string, WaitRow>> = {
  'page-chart': { unit: 'slider step', measure: sliderUntil(CHART) },
  'page-chart-up': { unit: 'slider step', measure: sliderUntil(CHART, 'ArrowRight') },
  'page-first': { unit: 'slider step', measure: sliderUntil(VERDICT) },
  'page-final': { unit: 'slider step', measure: sliderUntil(FINAL_VERDICT) },
  'npm-start': { unit: 'fresh clone', measure: script('start') },
  'npm-test': { unit: 'fresh clone', measure: script('test') },
};

/** The nanoseconds that the row takes with `build`. Both builds are given as their `dist` folders. */
export async function measureWait(name: string, build: string, old: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-bench-'));
  try {
    return (await WAITS[name]!.measure(join(build, '..'), folder, join(old, '..'))) * 1e9;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Opens the web stack, waits for its final chart, and changes the load by one step. Measures the elapsed time, because
 * the page's workers run in parallel.
 */
function sliderUntil(selector: string, key = 'ArrowLeft'): WaitRow['measure'] {
  return async (checkout, folder, old) => {
    const scenario = `${old}/scenarios/designs/web-stack.yaml`;
    const file = `${folder}/page.html`;
    execFileSync(process.execPath, [`${checkout}/dist/bundle/cli.js`, 'open', scenario, '--out', file]);
    const browser = await chromium.launch({
      executablePath: process.env.CHROMIUM_PATH ?? '/usr/bin/chromium',
      args: ['--disable-gpu'],
    });
    try {
      const page = await browser.newPage();
      page.setDefaultTimeout(TIMEOUT_MS);
      // Playwright's own waiting for selectors polls only twice a second.
      const shown = (css: string) =>
        page.waitForFunction((each) => Reflect.get(globalThis, 'document').querySelector(each), css, {
          polling: 20,
        });
      await page.goto(pathToFileURL(file).href);
      await shown(FINAL_CHART);
      await page.focus('#load input');
      const before = performance.now();
      await page.keyboard.press(key);
      await shown(selector);
      return (performance.now() - before) / 1000;
    } finally {
      await browser.close();
    }
  };
}

/** Runs an npm script in a copy of the checkout that has its packages, but no build. */
function script(name: string): WaitRow['measure'] {
  return async (checkout, cwd) => {
    const copy =
      'tar -cC "$0" --exclude=./{.git,dist,out,node_modules} . | tar -x && git init -q && git add .';
    execFileSync('bash', ['-c', copy, checkout], { cwd });
    execFileSync('cp', ['-RH', `${checkout}/node_modules`, cwd]);
    const before = childSeconds();
    execFileSync('npm', [name], { cwd, stdio: 'pipe', encoding: 'utf8' });
    return childSeconds() - before;
  };
}

/** The CPU time of all child processes that have ended: `cutime` and `cstime` in proc(5). */
function childSeconds(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return sumOf(fields.slice(13, 15), Number) / TICKS_PER_SECOND;
}
