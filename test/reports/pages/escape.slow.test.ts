/** Names and values from a scenario are escaped in every file, whatever they contain. */

import { expect, test } from 'vitest';
import { escapeHtml } from '../../../reports/pages/escape-html.js';
import { type Report, renderComparison, renderHunt, renderSizing } from '../../../reports/pages/index.js';
import { escapeMarkdown, inlineCode } from '../../../reports/pages/markdown.js';
import { addressOf } from '../../../reports/pages/page.js';
import { printable } from '../../../reports/pages/printable.js';
import { SAVE_SCRIPT } from '../../../reports/pages/save-script.js';
import { renderReport, renderSweep } from '../../../src/host/builtin.js';
import { comparison, sizing } from './fixture-decisions.js';
import { smallRun } from './fixture-edges.js';
import { failingHunt } from './fixture-hunts.js';
import { grid, hockeyStick, threads } from './fixture-sweeps.js';
import { poisoner } from './poison.js';

const EVIL =
  '<script>alert(1)</script><img src=x onerror=alert(2)>"\'&amp;\u0000`*_[a](javascript:alert(3))|\n# x';

/** Strings from a fixed set: outcomes, verdicts, kinds of reasons, units, and metrics that charts look up. */
const KEPT = new Set(
  [
    'ok fail info pass inconclusive unknown ms ratio 1/s count wait service rest latency sojourn throughput utilisation all',
    'lower higher smallest largest sweep comparison sizing',
    'steady expectation lost failure regression unchecked',
  ]
    .join(' ')
    .split(' ')
    .concat(['no difference shown', 'too few', 'latency mean', 'never reached']),
);

/** Prefixes all other strings in the data with hostile markup. */
const poison = poisoner(EVIL, KEPT);

const hostile: readonly (readonly [string, number, () => Promise<Report>])[] = [
  ['run', 7, () => renderReport(poison(smallRun()), { png: true })],
  ['sweep', 1, () => renderSweep(poison(hockeyStick({ loads: [20, 80] })))],
  ['sweep of two', 2, () => renderSweep(poison(grid([80, 120], [1, 2])))],
  ['sweep with a fit', 2, () => renderSweep(poison(threads()))],
  ['comparison', 1, () => renderComparison(poison(comparison()))],
  ['sizing', 1, () => renderSizing(poison(sizing()))],
  ['hunt', 1, () => renderHunt(poison(failingHunt()))],
];

for (const [kind, charts, render] of hostile) {
  test(`a hostile ${kind} cannot put markup into any file`, async () => {
    const { files } = await render();
    expect([...files.keys()].filter((name) => name.endsWith('.svg')).length).toBeGreaterThanOrEqual(charts);
    for (const [name, content] of files) {
      if (!/\.(html|md|svg)$/.test(name)) continue;
      // Markdown inside code fences is not interpreted.
      const text = String(content)
        .replace(`<script>${SAVE_SCRIPT}</script>`, '')
        .replace(/^(`{3,})\n[\s\S]*?\n\1$/gm, '');
      expect(/<script|<img[^>]*\sonerror/i.test(text), name).toBe(false);
      expect(text.includes('\u0000'), name).toBe(false);
    }
    const html = String(files.get('report.html'));
    expect(html).toContain('<h1>&lt;script&gt;alert(1)&lt;/script&gt;');
    expect(html.match(/<h1>/g)).toHaveLength(1);
  });
}

test('the check would notice a page that escapes nothing', () => {
  expect(/<script|<img[^>]*\sonerror/i.test(`<h1>${EVIL}</h1>`)).toBe(true);
});

test('HTML escaping covers the five special characters, and replaces control characters', () => {
  expect(escapeHtml(`<a href="x" title='y'>&`)).toBe('&lt;a href=&quot;x&quot; title=&#39;y&#39;&gt;&amp;');
  expect(printable('a\u0000b\u001bc\ud800d\uffffe😀\tf\n')).toBe('a\ufffdb\ufffdc\ufffdd\ufffde😀\tf\n');
});

test('Markdown escaping prevents markup, links, table cells and lists', () => {
  expect(inlineCode('a`\n\n<b>')).toBe('`` a` <b> ``');
  expect(escapeMarkdown('a|b')).toBe('a\\|b');
  expect(escapeMarkdown('*x* _y_ `z`')).toBe('\\*x\\* \\_y\\_ \\`z\\`');
  expect(escapeMarkdown('![a](b)')).toBe('\\!\\[a\\](b)');
  expect(escapeMarkdown('<b>&lt;')).toBe('&lt;b&gt;&amp;lt;');
  expect(escapeMarkdown('- a')).toBe('\\- a');
  expect(escapeMarkdown('1. a')).toBe('1\\. a');
  expect(escapeMarkdown('1.5 ms')).toBe('1.5 ms');
  expect(escapeMarkdown('a\n# b')).toBe('a \\# b');
  expect(escapeMarkdown('see https://example.org')).not.toContain('https://');
});

test('links are always relative to the page, for any file name', () => {
  expect(addressOf('failure-1/report.html')).toBe('./failure-1/report.html');
  expect(addressOf('../a b/c#d?e.html')).toBe('../a%20b/c%23d%3Fe.html');
  expect(addressOf('javascript:alert(1)')).toBe('./javascript%3Aalert%281%29');
  expect(addressOf('//example.org/x')).toBe('./example.org/x');
  expect(addressOf('\\\\example.org\\x\ud800')).toBe('./%5C%5Cexample.org%5Cx%EF%BF%BD');
});
