/**
 * Locates the bundled font and measures text widths with it, ignoring kerning.
 *
 * Without a canvas, Vega's own estimate of text widths can be off by half, which cuts off labels.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { create } from 'fontkitten';
import { invariant } from '../../src/kernel/invariant.js';

export type Weight = 'normal' | 'bold';

const FILES: Readonly<Record<Weight, string>> = {
  normal: 'dejavu-fonts-ttf/ttf/DejaVuSans.ttf',
  bold: 'dejavu-fonts-ttf/ttf/DejaVuSans-Bold.ttf',
};

/** Paths of the font's files, regular weight first. */
export function fontFiles(): string[] {
  return [fontFile('normal'), fontFile('bold')];
}

function fontFile(weight: Weight): string {
  return createRequire(import.meta.url).resolve(FILES[weight]);
}

export interface Font {
  /** Width of `text` in pixels, for a font size in pixels. */
  readonly width: (text: string, fontSize: number) => number;
}

/** Loads one weight of the bundled font. Widths are cached per character. */
export function loadFont(weight: Weight): Font {
  const font = create(readFileSync(fontFile(weight)));
  invariant(!font.isCollection, 'each font file contains a single font');
  const known = new Map<string, number>();
  const unitsOf = (character: string): number => {
    const units = known.get(character) ?? font.glyphForCodePoint(character.codePointAt(0)!).advanceWidth;
    known.set(character, units);
    return units;
  };
  return {
    width(text, fontSize) {
      let units = 0;
      for (const character of text) units += unitsOf(character);
      return (units * fontSize) / font.unitsPerEm;
    },
  };
}
