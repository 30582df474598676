/** The font's metrics, compared with a renderer that reads the same files independently. */
import { Resvg } from '@resvg/resvg-js';
import { expect, test } from 'vitest';
import { fontFiles, loadFont } from '../../../reports/pages/font.js';

/** The width of the rendered glyphs. To measure an advance width, put the text between bars and subtract their width. */
function inkWidth(text: string, weight: string, fontSize: number): number {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="4000" height="100"><text y="50" font-family="DejaVu Sans" font-weight="${weight}" font-size="${fontSize}">${text}</text></svg>`;
  const image = new Resvg(svg, { font: { fontFiles: fontFiles(), loadSystemFonts: false } });
  return image.getBBox()!.width;
}

// These texts contain no kerning pairs.
const texts = ['latency (ms), log scale', '0123456789', 'db/1: 10–20 s → ok', 'MWmwil', 'éüß Ωλ'];

for (const weight of ['normal', 'bold'] as const) {
  test(`widths of ${weight} texts are those of the renderer`, () => {
    const font = loadFont(weight);
    const bars = inkWidth('||', weight, 40);
    for (const text of texts)
      expect(Math.abs(inkWidth(`|${text}|`, weight, 40) - bars - font.width(text, 40))).toBeLessThan(0.5);
  });
}

test('the check would notice the wrong weight', () => {
  const advance = inkWidth('|latency|', 'bold', 40) - inkWidth('||', 'bold', 40);
  expect(Math.abs(advance - loadFont('normal').width('latency', 40))).toBeGreaterThan(5);
});

test('widths grow with size and add up over characters', () => {
  const font = loadFont('normal');
  expect(font.width('', 12)).toBe(0);
  expect(font.width('ab', 12)).toBeCloseTo(font.width('a', 12) + font.width('b', 12), 9);
  expect(font.width('ab', 24)).toBeCloseTo(2 * font.width('ab', 12), 9);
});

test('characters that the font lacks have the width of its missing glyph', () => {
  const font = loadFont('normal');
  expect(font.width('\u{10FFFD}', 12)).toBe(font.width('\uE123', 12));
  expect(font.width('\u{10FFFD}', 12)).toBeGreaterThan(0);
});

test('characters beyond the Basic Multilingual Plane have their own width', () => {
  const advance = inkWidth('|\u{1F600}|', 'normal', 40) - inkWidth('||', 'normal', 40);
  expect(Math.abs(advance - loadFont('normal').width('\u{1F600}', 40))).toBeLessThan(0.5);
});
