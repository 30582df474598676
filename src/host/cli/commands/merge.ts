/**
 * `foretell merge`: merges the shards of a hunt that ran on several machines.
 *
 * The shrunk failing cases of the shards are copied into the merged result folder.
 */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { suiteOfHunt } from '../../../../reports/pages/ci/hunt-suite.js';
import { huntSummary } from '../../../../reports/pages/hunt-page.js';
import type { FailureGroup, HuntResult } from '../../../analysis/results/hunt.js';
import { mergeHunts } from '../../../experiment/hunt/merge.js';
import { quoted } from '../../../kernel/text.js';
import { BYTES_MAX, readText } from '../../files/read.js';
import type { Contents } from '../../files/write/folder.js';
import { beginCi, type CiOptions, reportToCi, sourceOf } from '../ci.js';
import { exitOf, UsageError } from '../exit.js';
import { createOutput } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { homeOf, type OutputOptions, slug } from '../results.js';

export type MergeOptions = CiOptions & Pick<OutputOptions, 'json' | 'out'>;

const RESULT = 'result.json';

interface Part {
  readonly path: string;
  readonly result: HuntResult;
}

/** Returns the exit code. */
export async function merge(paths: readonly string[], options: MergeOptions): Promise<number> {
  beginCi(paths, options);
  const parts = paths.map(readPart);
  const merged = mergeHunts(parts.map(({ result }) => result));
  if (!merged.ok) {
    const lines = merged.problems.map(({ at, expected, received, hint }) => {
      const where = at === undefined ? 'merge' : parts[at]!.path;
      return `${where}: expected ${expected}, received ${received}\n  hint  ${hint}`;
    });
    throw new UsageError(lines.join('\n'));
  }
  const { result } = merged;
  const { first, done } = result.seeds;
  using folders = openResultFolders(homeOf(options.out, result.file), [], options);
  const place = folders.of(`hunt-seed-${slug(first)}-seeds-${done}-merged`, result);
  const contents: Contents = new Map();
  const failures = result.failures.map((group, i) =>
    copyMinimalCase(group, parts, place.path, i + 1, contents),
  );
  const whole = { ...result, failures };
  const written = await createOutput(options).finish({
    result: whole,
    place,
    text: huntSummary,
    contents: async () => contents,
  });
  reportToCi([suiteOfHunt(written, sourceOf(written.file))], options);
  return exitOf([written.verdict]);
}

function readPart(path: string): Part {
  const file = existsSync(path) && statSync(path).isDirectory() ? join(path, RESULT) : path;
  const text = readText(file, BYTES_MAX.result);
  let result: Partial<HuntResult> | null;
  try {
    result = JSON.parse(text);
  } catch {
    throw new UsageError(`${file}: expected the ${RESULT} of a hunt shard, received malformed JSON`);
  }
  if (result?.kind !== 'hunt')
    throw new UsageError(
      `${file}: expected the ${RESULT} of a hunt shard, as written by foretell hunt --shard 1/4, received a different kind of result`,
    );
  return { path: file, result: result as HuntResult };
}

/** Copies the minimal case of a failure into the merged folder, if the shard still has the file. */
function copyMinimalCase(
  group: FailureGroup,
  parts: readonly Part[],
  folder: string,
  ordinal: number,
  contents: Contents,
): FailureGroup {
  const { minimal } = group;
  const part = parts.find(({ result }) => result.failures.some((each) => each.minimal === minimal));
  const before = minimal?.files.scenario;
  if (minimal === null || part === undefined || before === undefined) return group;
  const found = join(dirname(part.path), basename(before));
  if (!existsSync(found)) return group;
  const name = ordinal === 1 ? 'minimal.yaml' : `minimal-${ordinal}.yaml`;
  contents.set(name, readFileSync(found, 'utf8'));
  const path = relative('', join(folder, name));
  return {
    ...group,
    minimal: { ...minimal, replay: `foretell replay ${quoted(path)}`, files: { scenario: path } },
  };
}
