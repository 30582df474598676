/** Embeds a scenario in the interactive page of `foretell open`, and opens files in the browser. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateSync } from 'node:zlib';
import type { Block } from '../../../reports/pages/page.js';
import { flagsText } from '../../experiment/run/seeds.js';
import type { SeedOptions } from '../../experiment/verdict/until-ci.js';
import { quoted } from '../../kernel/text.js';
import { rewritten } from '../../scenario/edit.js';
import {
  codeOf,
  ifMistake,
  type LoadedScenario,
  type PackedFile,
  type ScenarioFile,
} from '../../scenario/source.js';
import { printError } from '../files/terminal.js';
import { inPackage, version } from '../files/version.js';
import { toBase91 } from '../page/base91.js';
import type { Opened, Part, Reply } from '../page/messages.js';
import { UsageError } from './exit.js';
import { settingsOf } from './settings.js';
import { templates } from './templates.js';

interface PageOptions extends SeedOptions {
  readonly set?: readonly string[];
  readonly open?: boolean;
  readonly advice?: boolean;
}

/** Builds the page, embedding the templates and the scenario file `packed` if it is given. */
export async function pageWith({ advice }: PageOptions, packed?: PackedFile): Promise<string> {
  const { replies } = await import('../page/engine/replies.js');
  const examples = [...templates()].map(([name, { title, section, text }]) => ({
    title,
    section,
    file: `${name}.yaml`,
    text: text(title, `${name}.yaml`),
  }));
  const files = examples.map(({ file, text }): PackedFile => ({ file, text, data: [] }));
  const original = packed ?? files[0]!;
  const preview: Reply[] = [];
  let parts: readonly Part[] = [];
  for await (const reply of replies({
    ...original,
    task: 'preview',
    fromLink: false,
    version: version(),
  })) {
    if (reply.kind === 'read') parts = reply.outline.parts;
    preview.push(reply.kind === 'read' ? { ...reply, outline: { ...reply.outline, parts: [] } } : reply);
  }
  const titles = examples.map(({ title, section }) => ({ title, section }));
  const opened: Opened = { original, isOwn: packed !== undefined, examples: titles, preview, advice };
  const json = JSON.stringify(opened).replaceAll('<', '\\u003c');
  return (await emptyPage())
    .replace('id="opened">null', () => `id="opened">${json}`)
    .replace('id="examples"></script>', () => filled('examples', files))
    .replace('id="outlined"></script>', () => filled('outlined', parts));
}

const filled = (id: string, content: unknown): string =>
  `id="${id}">${toBase91(deflateSync(JSON.stringify(content)))}</script>`;

/** The package contains the page. A clone of the repository builds it on first use. */
async function emptyPage(): Promise<string> {
  const page = inPackage('dist/page.html');
  if (!existsSync(page)) {
    const { execFileSync } = await import('node:child_process');
    execFileSync(process.execPath, ['src/host/page/bundle.js'], { cwd: inPackage('.') });
  }
  return readFileSync(page, 'utf8');
}

/**
 * Builds the page for a scenario file and its data files. Errors in the file are shown on the page. Throws {@link
 * UsageError} if there are errors and the command line overrides values, or if the file uses custom models or plugins.
 */
export async function pageOf(source: ScenarioFile, options: PageOptions): Promise<string> {
  const { set, seed, runs } = options;
  const settings = [
    ...settingsOf(set),
    ...(seed === undefined ? [] : [{ path: 'seed', value: seed, literal: true }]),
    ...(runs === undefined ? [] : [{ path: 'runs', value: String(runs) }]),
  ];
  const code = codeOf(source.modelFiles(settings)).map(({ path }) => path);
  if (code.length > 0)
    throw new UsageError(
      `${source.file}: the browser page supports only built-in models, so it cannot load ${code.join(', ')}; use foretell run without --open`,
    );
  await source.load(settings).catch(settings.length === 0 ? ifMistake(undefined) : undefined);
  const [own, ...data] = source.sources();
  return pageWith(options, {
    file: basename(source.file),
    text: rewritten(own![1].replaceAll('\r\n', '\n'), settings),
    data: data.filter(([, text]) => text !== ''),
  });
}

/** Returns a report block that links to the interactive page or shows the command to create it. Empty for custom models. */
export function wayToPage(
  file: string,
  { modelFiles }: LoadedScenario,
  { open, set = [] }: PageOptions,
): readonly Block[] {
  const about = 'Edit and rerun this scenario in the browser';
  if (open) return [{ kind: 'link', text: about, path: 'page.html' }];
  const text = `foretell open ${quoted(file)}${flagsText({ settings: set })}`;
  return codeOf(modelFiles).length > 0 ? [] : [{ kind: 'code', about, text }];
}

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer.exe' };

/** Shows a file in `$BROWSER` or the default browser, without waiting for it. */
export async function browse(path: string): Promise<void> {
  const { spawn } = await import('node:child_process');
  const { href } = pathToFileURL(resolve(path));
  spawn(process.env.BROWSER || (OPENERS[process.platform] ?? 'xdg-open'), [href], {
    detached: true,
    stdio: 'ignore',
  })
    .on('error', () => printError(`no browser could be started; open ${href}\n`))
    .unref();
}
