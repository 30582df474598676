/**
 * Installs the packed file and a git URL in empty projects, with the line of the README, and runs its example in each.
 * The dependencies come from the npm registry, so nothing of this repository can stand in for a missing file.
 */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { blocksOf } from '../support/documents.js';
import { DOCUMENTED_URL, packInto, projectIn, QUIET } from '../support/outside.js';
import { ROOT } from '../support/repository.js';

const README = blocksOf('README.md');
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-ways-')));
afterAll(() => rmSync(folder, { recursive: true }));

/** The variables of a git hook would point git to the repository of the caller. */
const env = {
  ...Object.fromEntries(Object.entries(QUIET).filter(([name]) => !name.startsWith('GIT_'))),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

function emptyProject(name) {
  mkdirSync(join(folder, name));
  writeFileSync(join(folder, name, 'package.json'), '{}');
  return projectIn(join(folder, name), env, (line) => ['-ec', line]);
}

function outputOf(project, line) {
  const { code, output } = project.run(line);
  expect(code, output).toBe(0);
  return output;
}

/** Commits the working tree, with its uncommitted changes, to a new repository. */
function gitUrl() {
  const repository = join(folder, 'foretell.git');
  const settings = [
    'user.name=test',
    'user.email=',
    'commit.gpgSign=false',
    'core.compression=0',
    'maintenance.auto=false',
  ];
  const git = (...args) =>
    execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...args], {
      cwd: ROOT,
      env,
      stdio: 'pipe',
    });
  git('init', '--bare', repository);
  for (const args of [
    ['add', '--all'],
    ['commit', '--quiet', '--no-verify', '--message', 'the working tree'],
  ])
    git('--git-dir', repository, '--work-tree', ROOT, ...args);
  return `git+${pathToFileURL(repository)}`;
}

const SOURCES = { file: () => join(folder, packInto(folder)), git: gitUrl };
const installed = {};

beforeAll(() => {
  const { text } = README.find((block) => block.text.includes(DOCUMENTED_URL));
  for (const [way, source] of Object.entries(SOURCES)) {
    const project = emptyProject(way);
    outputOf(project, text.replace(DOCUMENTED_URL, `'${source()}'`));
    const files = readdirSync(join(project.folder, 'node_modules/foretell'), { recursive: true });
    installed[way] = { project, files: files.toSorted() };
  }
});

test('both ways install the same files, among them the page and the type declarations', () => {
  expect(installed.git.files).toEqual(installed.file.files);
  expect(installed.git.files).toEqual(
    expect.arrayContaining(['dist/page.html', 'dist/bundle/testing.js', 'dist/src/host/testing/index.d.ts']),
  );
});

describe.each(Object.keys(SOURCES))('installed from %s', (way) => {
  test('the example of the README passes, and opens as a page', () => {
    const { project } = installed[way];
    const { file, text } = README.find(({ language }) => language === 'yaml');
    writeFileSync(join(project.folder, file), text);
    const [command, verdict] = README.find(({ language }) => language === 'console').text.split('\n');
    const output = outputOf(project, `${command.replace('$ npx', 'npx --no')} --runs 1 --jobs 1`);
    expect(output).toContain(verdict);
    expect(readFileSync(join(project.folder, /Report: (\S+)/.exec(output)[1]), 'utf8')).toContain('<svg');
    outputOf(project, `node_modules/.bin/foretell open ${file} --out page.html`);
    expect(readFileSync(join(project.folder, 'page.html'), 'utf8')).toContain(`"file":"${file}"`);
  });
});

test('npm install builds nothing in a clone, and builds a dependency or says that its tools are missing', () => {
  const clone = emptyProject('clone');
  const { prepare } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).scripts;
  const manifest = { name: 'clone', type: 'module', scripts: { prepare, build: 'mkdir dist' } };
  writeFileSync(join(clone.folder, 'package.json'), JSON.stringify(manifest));
  cpSync(join(ROOT, 'src/host/build'), join(clone.folder, 'src/host/build'), { recursive: true });
  outputOf(clone, 'npm install');
  expect(existsSync(join(clone.folder, 'dist'))).toBe(false);
  const user = emptyProject('user');
  expect(user.run('npm install ../clone')).toEqual({
    code: 1,
    output: expect.stringContaining('first run npm install'),
  });
  mkdirSync(join(clone.folder, 'node_modules/typescript-native'), { recursive: true });
  outputOf(user, 'npm install ../clone');
  expect(existsSync(join(clone.folder, 'dist'))).toBe(true);
});
