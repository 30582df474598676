/**
 * Prints and writes a result as soon as it is known, and again whenever something is added to it.
 *
 * `result.json` always holds all that has been printed. Text is appended. JSON is printed once, at the end, because its
 * reader expects one document.
 */

import { join, relative } from 'node:path';
import type { Block } from '../../../reports/pages/page.js';
import type { TerminalOptions } from '../../../reports/pages/terminal.js';
import { createTranscript, type Stage } from '../../../reports/pages/transcript.js';
import type { Advised } from '../../analysis/results/advice.js';
import { isConfined } from '../files/confinement.js';
import { pasteable } from '../files/pasteable.js';
import { INTRODUCER, printJson, printText } from '../files/terminal.js';
import type { Contents } from '../files/write/folder.js';
import { send } from '../mcp/messages.js';
import { eraseProgress } from './progress.js';
import { published } from './published.js';
import type { Place } from './result-folders.js';
import { namedFiles, type OutputOptions, RESULT_FILE } from './results.js';
import { wasCutShort } from './runner.js';

type Result = { readonly files: Readonly<Record<string, string>> };
type Text<R> = (result: R, options: TerminalOptions) => string;

/** What is known of a result at one time. */
export interface Version<R> {
  readonly result: R;
  readonly place: Place;
  readonly text: Text<R>;
  /** The scenario files to which printed commands refer. They are written with `result.json`. */
  readonly replays?: Contents;
  /** Creates the other files. This takes seconds if it draws a report. */
  contents?(): Promise<Contents>;
}

export interface Output {
  /** Writes `result.json`, and prints what is new. */
  show<R extends Result>(version: Version<R>, stage?: 'verdict' | 'answer'): void;
  /** Like `show`, and then writes the other files. Call it before long work that only adds to the result. */
  write<R extends Result>(version: Version<R>): Promise<void>;
  /**
   * Like `write`, for the last version. Returns the result with the paths of its files. If they cannot be written, for
   * example because the disk is full, it prints the result and then throws the error.
   */
  finish<R extends Result>(version: Version<R>): Promise<R>;
}

/** @param isFirst whether no other result precedes this one on stdout */
export function createOutput(
  { json = false, verbose = false, isSilent = false }: Pick<OutputOptions, 'json' | 'verbose' | 'isSilent'>,
  isFirst = true,
): Output {
  const transcript = createTranscript();
  const save = createSaver();
  let separator = isFirst ? '' : '\n';
  const printAt = <R extends Result>(stage: Stage, result: R, text: Text<R>) => {
    if (isSilent || (json && stage !== 'complete')) return;
    // An MCP server keeps only the latest version, so it receives the whole text each time.
    const added = { verbose, stage, ...(!isConfined() && { transcript }) };
    print(result, (each, terminal) => separator + text(each, { ...terminal, ...added }), json);
    separator = '';
  };
  const show: Output['show'] = (version, stage = 'answer') =>
    printAt(stage, save(version).saved, version.text);
  const writeAt = async <R extends Result>(stage: Stage, version: Version<R>) => {
    show(version);
    const { saved, problem } = await Promise.resolve()
      .then(version.contents)
      .then(
        (contents) => save(version, contents),
        (problem: unknown) => ({ ...save(version), problem }),
      );
    printAt(stage, saved, version.text);
    if (problem !== undefined && stage === 'complete') throw problem;
    return saved;
  };
  return {
    show,
    write: async (version) => void (await writeAt('written', version)),
    finish: (version) => writeAt('complete', version),
  };
}

/** Returns a function that writes a result. A version in another folder replaces the earlier one. */
function createSaver() {
  let earlier: Place | undefined;
  let named: ReturnType<typeof namedFiles> = [];
  return <R extends Result>({ result, place, replays }: Version<R>, contents?: Contents) => {
    try {
      const all = new Map([...(replays ?? []), ...(contents ?? [])]);
      if (contents) named = namedFiles(all);
      const paths = [...named, ['result', RESULT_FILE] as const];
      const files = Object.fromEntries(
        paths.map(([what, path]) => [what, relative('', join(place.path, path))]),
      );
      const saved: R = { ...result, files };
      all.set(RESULT_FILE, `${JSON.stringify(published(saved), null, 1)}\n`);
      if (contents) place.replace(all);
      else place.add(all);
      if (place !== earlier) {
        place.announce?.();
        earlier?.replace(new Map());
      }
      earlier = place;
      return { saved };
    } catch (problem) {
      return { saved: result, problem };
    }
  };
}

/** Prints a result to stdout, as JSON or text, or sends its leading blocks to the MCP server that started the command. */
export function print<R extends object>(result: R, text: Text<R>, json = false): void {
  if (isConfined()) {
    let blocks: readonly Block[] = [];
    const summary = text(result, { width: 80, color: false, onLeading: (all) => (blocks = all) });
    const { advice, diagnosis }: Partial<Advised> = result;
    const advised = advice && diagnosis && { advice, diagnosis };
    send({ answer: { summary, blocks, advised, cutShort: wasCutShort() } });
    return;
  }
  const color = process.stdout.isTTY === true && process.env.NO_COLOR === undefined;
  eraseProgress();
  if (json) printJson(published(result));
  else printText(pasteable(text(result, { width: 80, color, introducer: INTRODUCER })));
}
