/** Writes small scenario files to a temporary folder, and runs commands on them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { foretellIn } from './foretell.js';
import { htmlText } from './report-text.js';

export function designs() {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-designs-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const foretell = foretellIn(folder);
  const write = (text: string): string => {
    writeFileSync(join(folder, 'design.yaml'), text);
    return join(folder, 'design.yaml');
  };
  /** Runs a command on a file with this text. Returns the status, the output as one line, and the parsed result.json. */
  const runCommand = (command: string, text: string, ...args: readonly string[]) => {
    const done = foretell(command, write(text), '--jobs', '1', '--no-report', '--verbose', ...args);
    const json: unknown =
      done.status > 2
        ? done.stderr
        : JSON.parse(readFileSync(join(folder, 'out/design/latest/result.json'), 'utf8'));
    return { status: done.status, output: `${done.stdout}${done.stderr}`.replace(/\s+/g, ' '), json };
  };
  /** The text of the report of `foretell run` for a file with this text. */
  const report = (text: string): string => {
    foretell('run', write(text), '--jobs', '1');
    return htmlText(readFileSync(join(folder, 'out/design/latest/report.html'), 'utf8'));
  };
  /** The text of a file in the folder of the last result. */
  const saved = (name: string): string => readFileSync(join(folder, 'out/design/latest', name), 'utf8');
  return { write, runCommand, report, saved };
}
