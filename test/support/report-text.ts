/** Converts `report.html` to text with the markup of Markdown, so that tests can state what it says. */
import type { Report } from '../../reports/pages/index.js';

const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/<(svg|style|script|template|title)[\s\S]*?<\/\1>/g, ''],
  [/<h[23][^>]*>|<details class="section"[^>]*><summary>/g, '\n## '],
  [/<b class="tag[^>]*>(.*?)<\/b>/g, '**$1**'],
  [/<a href="([^"]*)">(.*?)<\/a>/g, '[$2]($1)'],
  [/<t[hd] [^>]*>/g, '| '],
  [/<\/t[hd]>/g, ' '],
  [/<\/tr>\n?/g, '|\n'],
  [/<\/(p|li|dd|h1|h2|h3|summary|pre)>/g, '\n'],
  [/<\/dt>/g, ': '],
  [/<[^>]*>/g, ''],
  [/\u00a0/g, ' '],
  [/&lt;/g, '<'],
  [/&gt;/g, '>'],
  [/&quot;/g, '"'],
  [/&#39;/g, "'"],
  [/&amp;/g, '&'],
];

/** The text of the page, including its collapsed sections and without its pictures. */
export const htmlText = (html: string): string =>
  REPLACEMENTS.reduce(
    (text, [pattern, by]) => text.replace(pattern, by),
    html.replace(/<strong>(\w+)<\/strong>/g, (_, label: string) => `**${label.toUpperCase()}**`),
  );

export const reportText = ({ files }: Report): string => htmlText(String(files.get('report.html')));
