/** Chooses the folders of a command's results, and keeps other commands out of them. */

import { basename, join } from 'node:path';
import { put } from '../../kernel/collect.js';
import type { ScenarioFile } from '../../scenario/source.js';
import { version } from '../files/version.js';
import { tryFolder } from '../files/write/file.js';
import { type Folder, takeFolder, takeFreeFolder } from '../files/write/folder.js';
import { pointTo } from '../files/write/link.js';
import { hashOf, RESULT_FILE } from './results.js';
import { printLine, wasCutShort } from './runner.js';

/** A folder to which a result is written. */
export interface Place extends Folder {
  /** Is called once the result is there. */
  announce?(): void;
}

export interface ResultFolders extends Disposable {
  /**
   * The folder whose name is `label` and a digest of all that decides the result: the version, the files and the options.
   *
   * @param parts what else tells results apart, such as the digest of the runs
   */
  of(label: string, ...parts: readonly unknown[]): Place;
  /** The folder of this name, which must itself cover what decides the result. */
  named(name: string): Place;
}

/** Every other option is part of the digest. */
const OPTIONS_WITHOUT_EFFECT = new Set([
  'engine',
  'force',
  'isSilent',
  'jobs',
  'json',
  'junit',
  'logProgress',
  'on',
  'out',
  'queue',
  'resume',
  'verbose',
]);

/** Checks that `home`, the folder for all results of a scenario, can be written. */
export function openResultFolders(
  home: string,
  sources: readonly Pick<ScenarioFile, 'sources'>[],
  options: object,
): ResultFolders {
  tryFolder(home);
  const deciding = Object.entries(options)
    .filter(([name]) => !OPTIONS_WITHOUT_EFFECT.has(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const taken = new DisposableStack();
  const places = new Map<string, Place>();
  const take = (name: string): Place => {
    const folder = taken.use(takeFreeFolder(join(home, name), RESULT_FILE));
    const link = join(home, 'latest');
    const announce = () => {
      if (!pointTo(link, basename(folder.path)))
        printLine(
          `${link} is not a link that Foretell made, so it was left as it is. The result is in ${folder.path}`,
        );
    };
    return { ...folder, announce };
  };
  const digestOf = (parts: readonly unknown[]) =>
    hashOf([version(), sources.map((each) => each.sources()), deciding, wasCutShort(), parts]);
  return {
    of(label, ...parts) {
      const key = hashOf([label, parts]);
      return places.get(key) ?? put(places, key, take(`${label}-${digestOf(parts)}`));
    },
    named: take,
    [Symbol.dispose]: () => taken.dispose(),
  };
}

/** Takes the folder of a design document. `others` are the files that the command writes besides the document. */
export const takeDocumentFolder = (
  { out, force = false }: { readonly out: string; readonly force?: boolean },
  others: readonly string[] = [],
): Place => takeFolder(out, ['report.md', 'report.html', ...others], force);
