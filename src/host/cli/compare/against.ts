/** `foretell compare --against`: compares each changed scenario with its version in git, and prints a comment. */

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { commentOf, type Effect, verdictAfter } from '../../../../reports/pages/ci/comment.js';
import type { ComparisonResult } from '../../../analysis/results/sweep.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { flagsText } from '../../../experiment/run/seeds.js';
import { seedsText } from '../../../experiment/verdict/until-ci.js';
import { quoted } from '../../../kernel/text.js';
import { differencesOf } from '../../../scenario/differences.js';
import { receiveSignals } from '../../executors/interrupts.js';
import { type Snapshot, snapshotOf } from '../../files/git-snapshot.js';
import { pasteable } from '../../files/pasteable.js';
import { openScenario } from '../../files/scenario-file.js';
import { isFolder, reportSkipped, scenariosIn } from '../../files/scenario-folder.js';
import { printText } from '../../files/terminal.js';
import { runFile } from '../commands/run.js';
import { EXIT, UsageError } from '../exit.js';
import { exitUnlessInterrupted, withRunner } from '../runner.js';
import { settingsOf } from '../settings.js';
import { mistakeOf } from '../user-errors.js';
import { changedFiles } from './changed-files.js';
import { type CompareOptions, compareDesigns } from './designs.js';

interface Comparing {
  readonly ref: string;
  readonly base: Snapshot;
  readonly options: CompareOptions;
  readonly runner: Runner;
}

/** Returns the exit code for the verdicts after the change. */
export async function compareAgainst(
  ref: string,
  paths: readonly string[],
  given: CompareOptions,
): Promise<number> {
  const options = { ...given, isSilent: !given.json };
  return withRunner(options, async (runner) => {
    using base = snapshotOf(ref, paths[0]!);
    const { present, removed } = scenariosOf(paths, base, options.out);
    const effects: Effect[] = [];
    for (const file of present)
      effects.push(
        await effectOn(file, { ref, base, options, runner }).catch((error: unknown): Effect => {
          const mistake = mistakeOf(error, file);
          if (mistake === undefined) throw error;
          const message = base.withoutFolder(mistake);
          runner.report(message);
          return { file, kind: 'invalid', message };
        }),
      );
    effects.push(...removed.map((file): Effect => ({ file, kind: 'removed' })));
    if (!options.json)
      printText(pasteable(commentOf({ ref, commit: base.commit, settings: given.set ?? [], effects })));
    await receiveSignals();
    const code = exitUnlessInterrupted(...effects.map(verdictAfter));
    return effects.some(({ kind }) => kind === 'invalid') && code !== EXIT.interrupted ? EXIT.usage : code;
  });
}

/** The scenarios at these paths of the working tree, and those that only the base has. */
function scenariosOf(paths: readonly string[], base: Snapshot, out: string) {
  const present = new Set<string>();
  const former = new Set<string>();
  for (const path of paths.map((each) => relative('', each) || '.')) {
    const old = base.pathOf(path);
    const now = isFolder(path)
      ? scenariosIn(path, out)
      : { scenarios: existsSync(path) ? [path] : [], skipped: [] };
    const then = isFolder(old) ? scenariosIn(old, out).scenarios : existsSync(old) ? [old] : [];
    if (now.scenarios.length + then.length === 0)
      throw new UsageError(
        `${path}: there is no scenario file, neither here nor in the commit ${base.commit}`,
      );
    reportSkipped(path, now.skipped);
    for (const file of now.scenarios) present.add(file);
    for (const file of then) former.add(join(path, relative(old, file)));
  }
  return { present: [...present], removed: [...former.difference(present)] };
}

async function effectOn(file: string, comparing: Comparing): Promise<Effect> {
  const { ref, base, options, runner } = comparing;
  const { set = [] } = options;
  const settings = settingsOf(set);
  const after = openScenario(file);
  const loaded = await after.load(settings);
  const before = await formerVersion(file, comparing);
  if (typeof before === 'string') {
    const data = runner.stopped ? undefined : await runFile(file, { ...options, advice: false }, runner);
    return data ? { file, kind: before, result: data.result } : { file, kind: 'unfinished' };
  }
  const texts = [before.source.resolved(settings), after.resolved(settings)] as const;
  const files = changedFiles(before, { source: after, loaded }, base.changed);
  if (texts[0] === texts[1] && files.length === 0) return { file, kind: 'unchanged' };
  if (runner.stopped) return { file, kind: 'unfinished' };
  const flags = flagsText({ settings: set, shuffleTies: runner.options.shuffleTies === true });
  const designs = [
    { ...before, name: ref, settings, set },
    { source: after, loaded, name: 'this change', settings, set },
  ] as const;
  const rerunOf = ({ seeds }: ComparisonResult) =>
    `foretell compare --against ${base.commit} ${quoted(file)}${flags}${seedsText(seeds, options.untilCi)}`;
  const result = (await compareDesigns(designs, { file, rerunOf }, options, runner))?.result;
  if (result === undefined) return { file, kind: 'unfinished' };
  return { file, kind: 'changed', result, values: differencesOf(...texts), files };
}

/** Loads the version of the base, under a name that does not depend on the temporary folder. */
async function formerVersion(file: string, { ref, base, options, runner }: Comparing) {
  const path = base.pathOf(file);
  if (!existsSync(path)) return 'new';
  try {
    const opened = openScenario(path);
    const loaded = await opened.load(settingsOf(options.set));
    const name = `${ref}:${file}`;
    const sources = () => opened.sources().map(([own, text], i) => [i === 0 ? name : own, text] as const);
    return { source: { ...opened, file: name, sources }, loaded };
  } catch (error) {
    const mistake = mistakeOf(error, path);
    if (mistake === undefined) throw error;
    runner.report(
      `${file} runs without a comparison, because its version in ${ref} cannot be loaded:\n${base.withoutFolder(mistake)}`,
    );
    return 'repaired';
  }
}
