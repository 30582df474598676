/** The worker that draws charts as SVG, so that typing and dragging never wait for Vega. */
import * as vega from 'vega';
import { expressionInterpreter } from 'vega-interpreter';
import { compile } from 'vega-lite';
import { rendererOf } from '../../../reports/pages/svg.js';
import type { Painted, Picture } from './messages.js';

/** Vega's untyped API for measuring text. It is overridden below, because Vega would only guess text widths in a worker. */
interface Texts {
  readonly font: (item: object) => string;
  readonly textMetrics: { width: (item: object, text: unknown) => number };
}

const { font, textMetrics } = vega as unknown as Texts;
const canvas = new OffscreenCanvas(1, 1).getContext('2d')!;
textMetrics.width = (item, text) => {
  canvas.font = font(item);
  return canvas.measureText(String(text ?? '')).width;
};

const renderer = rendererOf(vega, { compile }, expressionInterpreter);

addEventListener(
  'message',
  async ({ data: { name, spec } }: MessageEvent<Pick<Picture, 'name' | 'spec'>>) => {
    const painted: Painted = await renderer.svg(name, spec).then(
      (svg) => ({ svg }),
      (error) => ({ error: String(error) }),
    );
    postMessage(painted);
  },
);
