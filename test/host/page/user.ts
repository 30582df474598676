/** A small design, and what a user does with it on the page. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { foretellIn } from '../../support/foretell.js';

export const SHOP = `duration: 4s
runs: 2
nodes:
  api: { model: service, params: { operations: [ call postgres ] } }
  postgres: { model: database, count: 3, params: { cores: 4, service: exponential(5ms) } }
clients:
  users:
    { target: api, arrivals: poisson(50/s), operations: { write: 100% }, attempts: 2, budget: share(10%) }
expect:
  - availability(users) > 90%
`;

/** The verdict and the digest of the command line, as the page writes them. */
export function resultOf(folder: string, file: string): string {
  const { stdout } = foretellIn(folder)('run', file, '--json', '--no-report', '--jobs', '1');
  const { verdict, digest } = JSON.parse(stdout);
  return `${verdict.toUpperCase()}, digest ${digest}`;
}

/** @param folder downloads go to its subfolder `saved` */
export function usersOf(page: () => Page, folder: string) {
  const named = (name: string | RegExp) => page().getByRole('button', { name, exact: true }).first();
  const stop = () => page().evaluate("run.textContent === 'Stop' && run.click()");
  return {
    named,
    stop,
    /** The text of the editor, which must be open. */
    async shown() {
      await page().waitForSelector('.cm-line:nth-child(11)');
      return (await page().locator('.cm-line').allTextContents()).join('\n');
    },
    /** Waits for the file's runs, and returns their verdict and digest. */
    async result() {
      await page().waitForSelector('[data-stage=complete], [data-stage=refined]');
      await stop();
      return (await page().textContent('#as-written'))!.split(': ')[1];
    },
    async saved(button: string) {
      const [download] = await Promise.all([page().waitForEvent('download'), named(button).click()]);
      const name = download.suggestedFilename();
      await download.saveAs(join(folder, 'saved', name));
      return { name, text: readFileSync(join(folder, 'saved', name), 'utf8') };
    },
    /** Drags along a slider, through these distances in pixels from its middle. */
    async drag(slider: string, offsets: readonly number[], pauseMs = 0) {
      const { x, y, width, height } = (await page().locator(slider).boundingBox())!;
      const moveTo = (offset: number) => page().mouse.move(x + width / 2 + offset, y + height / 2);
      await moveTo(offsets[0]!);
      await page().mouse.down();
      for (const offset of offsets.slice(1)) {
        await page().waitForTimeout(pauseMs);
        await moveTo(offset);
      }
      await page().mouse.up();
    },
  };
}
