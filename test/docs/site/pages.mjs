/**
 * Collects the sources of the documentation site in `out/`, beside this file: the documents, the scenarios, every file
 * that they link to, and the browser page. Each keeps its path in the repository.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, extname, join, relative } from 'node:path/posix';
import { parse } from 'yaml';
import { openScenario } from '../../../dist/src/host/files/scenario-file.js';
import { fragmentOf } from '../../../dist/src/host/page/link.js';
import { codeOf } from '../../../dist/src/scenario/source.js';
import { code, codeBlock, plain } from '../../reference/markdown.mjs';

const OUT = 'test/docs/site/out';
const BROWSER_PAGE = 'run/index.html';
/** Code, which stays as it is, a comment, or the target of a relative link. */
const MARKUP = /^```[\s\S]*?^```$|`[^`\n]*`|<!--[\s\S]*?-->|(?<!\\)\]\((?!https?:)([^)\s#]+)/gm;

const run = (program, ...args) => execFileSync(program, args, { encoding: 'utf8' });
const filesIn = (...patterns) =>
  run('git', 'ls-files', '--cached', '--others', '--exclude-standard', ...patterns).match(/.+/g);
const isImage = (path) => /\.(svg|png)$/.test(path);
const isDownload = (path) => /\.(gz|json)$/.test(path);

/** The files of the site. The set grows while their links are followed. */
const paths = new Set(filesIn('README.md', 'docs/*.md', 'scenarios/*.yaml'));

rmSync(OUT, { recursive: true, force: true });
run('node', 'dist/bundle/cli.js', 'open', '--out', join(OUT, 'public', BROWSER_PAGE));
for (const path of paths) {
  const target = join(OUT, isDownload(path) ? 'public' : '', sitePathOf(path));
  mkdirSync(dirname(target), { recursive: true });
  if (isImage(path) || isDownload(path)) cpSync(path, target);
  // `v-pre` keeps Vue from reading the text as a template.
  else writeFileSync(target, `::: v-pre\n${await pageOf(path)}\n:::\n`);
}

function sitePathOf(path) {
  if (isImage(path) || isDownload(path)) return path;
  // VitePress skips hidden folders.
  const visible = path.replace(/(^|\/)\./g, '$1');
  return path.endsWith('.md') ? visible.replace(/README\.md$/, 'index.md') : `${visible}.md`;
}

async function pageOf(path) {
  if (statSync(path).isDirectory()) {
    const items = filesIn(path).map((file) => `- [${code(file)}](${relative(dirname(path), file)})`);
    return withSiteLinks(path, `# ${path}\n\n${items.join('\n')}`);
  }
  const text = readFileSync(path, 'utf8');
  if (path.endsWith('.md')) return withSiteLinks(path, text);
  if (/^scenarios\/.*\.yaml$/.test(path)) return scenarioPage(path, text);
  return `# ${path}\n\n${codeBlock(extname(path).slice(1), text)}`;
}

function withSiteLinks(path, text) {
  return text.replace(MARKUP, (match, link) => {
    if (link === undefined) return match.startsWith('<!--') ? '' : match;
    const target = join(dirname(path), link).replace(/\/$/, '');
    paths.add(target);
    return `](./${relative(dirname(path), sitePathOf(target))}`;
  });
}

/** The comment at the start of a scenario, after its line for the editor, becomes the text of its page. */
async function scenarioPage(path, text) {
  const [head, comment] = /^(?:# yaml-language-server.*\n)?((?:#.*\n)*)/.exec(text);
  const { name, question } = parse(text);
  const source = openScenario(path);
  const loaded = codeOf(source.modelFiles([])).length === 0 && (await source.load([]));
  const start =
    loaded && source.sources().length === 1
      ? `[Run it in the browser](${relative(dirname(path), BROWSER_PAGE)}${await fragmentOf(text)})`
      : 'This scenario needs other files, so run it in a clone of the repository.';
  return [
    `# ${plain(name)}`,
    plain(question),
    markdownOf(comment),
    comment.includes(path) ? '' : codeBlock('sh', `npx foretell run ${path}`),
    start,
    codeBlock('yaml', text.slice(head.length)),
  ].join('\n\n');
}

/** In a comment, indented lines are commands or tables. */
function markdownOf(comment) {
  return comment
    .replace(/^# ?/gm, '')
    .split(/((?:^ {4}.*\n)+)/m)
    .map((part, index) => (index % 2 === 0 ? plain(part) : codeBlock('text', part.replace(/^ {4}/gm, ''))))
    .join('\n\n');
}
