/** Finds the relative links of Markdown documents that point to a missing file or heading. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const ROOT = new URL('../..', import.meta.url).pathname;

const withoutCodeBlocks = (markdown: string): string => markdown.replace(/^```[\s\S]*?^```$/gm, '');

/** The anchors that GitHub gives to the headings of a document. */
const anchorsOf = (markdown: string): readonly string[] =>
  [...withoutCodeBlocks(markdown).matchAll(/^#+ (.+)$/gm)].map((match) =>
    match[1]!
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** Reads a file by its path in the repository. */
export const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The links in `text`, the contents of `document`, whose target is not among `files` or lacks the anchor. */
export function deadLinks(document: string, text: string, files: readonly string[]): readonly string[] {
  const links = [...withoutCodeBlocks(text).matchAll(/(?<!\\)\]\((?!https?:)([^)\s]+)\)/g)];
  return links.flatMap((match) => {
    const [path = '', anchor] = match[1]!.split('#');
    const target = path === '' ? document : posix.join(posix.dirname(document), path);
    const exists = files.some((file) => file === target || file.startsWith(`${target.replace(/\/$/, '')}/`));
    const isAlive =
      exists && (anchor === undefined || anchorsOf(path === '' ? text : read(target)).includes(anchor));
    return isAlive ? [] : [`${document}: ${match[1]}`];
  });
}
