/** Follows each tutorial in an empty project, with the packed package and its own commands for the installation. */
import { mkdtempSync, readdirSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf, mismatches, runAll } from '../../support/documents.js';
import { effort } from '../../support/effort.js';
import { DOCUMENTED_URL, packInto, projectIn, QUIET } from '../../support/outside.js';

const TUTORIALS = readdirSync(new URL('../../../docs/tutorials', import.meta.url))
  .filter((file) => file.endsWith('.md'))
  .map((file) => `docs/tutorials/${file}`);

/** A warning of Node, or a deprecation of vitest. */
const WARNING = /^\(node:\d+\)|DEPRECATED/m;

test.runIf(effort(false, true)).each(TUTORIALS)(
  `%s prints what it shows on Node ${process.version}`,
  { timeout: 900_000 },
  (path) => {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-tutorial-')));
    const project = projectIn(folder, { ...QUIET, npm_config_audit: 'false' }, (line) => ['-ec', line]);
    onTestFinished(project.remove);
    const archive = packInto(folder);
    const own = blocksOf(path)
      .find(({ language }) => language === 'sh')
      ?.text.match(/^npm install .*/gm);
    for (const line of ['npm init -y', ...(own ?? [`npm install ${DOCUMENTED_URL}`])]) {
      const { code, output } = project.run(line.replace(DOCUMENTED_URL, `./${archive}`));
      expect(code, output).toBe(0);
    }
    const ran = runAll(path, project);
    expect(ran).not.toEqual([]);
    expect(mismatches(ran)).toEqual([]);
    // The omitted lines of a page would hide a warning.
    expect(ran.filter(({ output }) => WARNING.test(output))).toEqual([]);
  },
);
