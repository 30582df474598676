/**
 * Renders chart specifications to SVG with Vega-Lite and Vega, without a browser.
 *
 * Vega is loaded on demand, because it is slow to load. The output is deterministic.
 */
import { invariant } from '../../src/kernel/invariant.js';
import { type Font, loadFont, type Weight } from './font.js';
import { type Renderer, rendererOf } from './svg.js';

export type { Renderer } from './svg.js';

let fonts: Readonly<Record<Weight, Font>> | undefined;

/** Loads Vega and the font. */
export async function createRenderer(): Promise<Renderer> {
  const [vega, lite] = await Promise.all([import('vega'), import('vega-lite')]);
  fonts ??= { normal: loadFont('normal'), bold: loadFont('bold') };
  measureBy(vega, fonts);
  return rendererOf(vega, lite);
}

interface MeasuredItem {
  readonly fontSize?: number;
  readonly fontWeight?: string | number;
}

/** Sets Vega's `textMetrics`, which is global to the process and missing in its types. Setting it twice is harmless. */
function measureBy(vega: object, fonts: Readonly<Record<Weight, Font>>): void {
  const { textMetrics } = vega as { textMetrics?: { width: (item: MeasuredItem, text: unknown) => number } };
  invariant(textMetrics !== undefined, 'Vega lets its text metrics be set');
  textMetrics.width = (item, text) => {
    const bold = item.fontWeight === 'bold' || Number(item.fontWeight) >= 600;
    return fonts[bold ? 'bold' : 'normal'].width(text == null ? '' : String(text), item.fontSize ?? 11);
  };
}
