/** Markdown building blocks for the reference pages. */

/** The anchor that GitHub gives to a heading. */
export const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\w\s-]/g, '')
    .replaceAll(' ', '-');

export const code = (value) =>
  value === '' ? '' : `\`${typeof value === 'string' ? value : JSON.stringify(value)}\``;

export const codeBlock = (language, text) => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;

/** Escapes plain text outside code spans, so that `<file>` or `a*b*c` is not read as markup. */
export const plain = (text = '') =>
  text.replace(/`[^`]*`|<(?=[\w/])|\*|\](?=\()/g, (match) => (match.startsWith('`') ? match : `\\${match}`));

/** Adds a full stop, and a capital letter unless the first word looks like an identifier. */
export const sentence = (text) =>
  plain(text.replace(/^[a-z](?=[a-z]*[ ,:;])/, (first) => first.toUpperCase()).replace(/(?<![.?!])$/, '.'));

export const firstSentence = (text = '') => text.split(/(?<=\.)\s+(?=[A-Z`])/)[0];

/** Formats a table and omits its empty columns. Returns the empty string if there are no rows. */
export function table(titles, rows) {
  if (rows.length === 0) return '';
  const line = (row) =>
    row
      .filter((_, column) => rows.some((each) => each[column] !== ''))
      .map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', ' '))
      .join(' | ');
  return [titles, titles.map(() => '---'), ...rows].map((row) => `| ${line(row)} |`).join('\n');
}
