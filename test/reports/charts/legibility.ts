/** Checks the texts of a rendered chart, with the widths of the bundled font. It needs no browser. */
import { loadFont } from '../../../reports/pages/font.js';

const FONTS = { normal: loadFont('normal'), bold: loadFont('bold') };
/** The room on a printed page, and the least size of a text there, in pixels. */
const PAGE = { width: 700, height: 1000 };
const SIZE_MIN = 10;
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"' };

type Box = Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>;

interface Text extends Box {
  readonly text: string;
  readonly size: number;
  readonly angle: number;
  /** The box in coordinates that are turned with the text. */
  readonly turned: Box;
}

const attribute = (tag: string, name: string) => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1];
const shiftsOf = (tag: string) =>
  [...(attribute(tag, 'transform') ?? '').matchAll(/translate\(([^,]+),([^)]+)\)/g)].map(([, x, y]) => ({
    x: Number(x),
    y: Number(y),
  }));

/** The box of each visible line of text, from its baseline to the height of capitals. */
export function textsIn(svg: string): Text[] {
  const origins = [{ x: 0, y: 0 }];
  return [...svg.matchAll(/<g\b[^>]*>|<\/g>|(<text\b[^>]*(?<!\/)>)(.*?)<\/text>/gs)].flatMap(
    ([whole, tag, content]) => {
      const { x, y } = origins.at(-1)!;
      if (tag !== undefined) return attribute(tag, 'opacity') === '0' ? [] : linesOf(tag, content!, x, y);
      const [shift = { x: 0, y: 0 }] = shiftsOf(whole);
      if (whole === '</g>') origins.pop();
      else if (!whole.endsWith('/>')) origins.push({ x: x + shift.x, y: y + shift.y });
      return [];
    },
  );
}

function linesOf(tag: string, content: string, x: number, y: number): Text[] {
  const size = Number.parseFloat(attribute(tag, 'font-size')!);
  const font = FONTS[attribute(tag, 'font-weight') === 'bold' ? 'bold' : 'normal'];
  const anchor = { start: 0, middle: 0.5, end: 1 }[attribute(tag, 'text-anchor') ?? 'start']!;
  const angle = (Number(/rotate\(([^)]+)\)/.exec(tag)?.[1] ?? 0) * Math.PI) / 180;
  const [at = { x: 0, y: 0 }, inner = { x: 0, y: 0 }] = shiftsOf(tag);
  const spans = [...content.matchAll(/(<tspan[^>]*>)([^<]*)/g)].map(([, span, text]) => [span!, text!]);
  let baseline = inner.y;
  return (spans.length > 0 ? spans : [['', content.replace(/<title>.*<\/title>/s, '')]]).flatMap(
    ([span, escaped]) => {
      const text = escaped!.replace(/&(\w+);/g, (_, name) => ENTITIES[name]!);
      const width = font.width(text, size);
      baseline += Number(attribute(span!, 'dy') ?? 0);
      const corners = [-anchor, 1 - anchor].flatMap((along) =>
        [baseline, baseline - 0.75 * size].map((down) => [inner.x + along * width, down] as const),
      );
      const xs = corners.map(([u, v]) => x + at.x + u * Math.cos(angle) - v * Math.sin(angle));
      const ys = corners.map(([u, v]) => y + at.y + u * Math.sin(angle) + v * Math.cos(angle));
      const box = {
        left: Math.min(...xs),
        right: Math.max(...xs),
        top: Math.min(...ys),
        bottom: Math.max(...ys),
      };
      const left = (x + at.x) * Math.cos(angle) + (y + at.y) * Math.sin(angle) + inner.x - anchor * width;
      const bottom = (y + at.y) * Math.cos(angle) - (x + at.x) * Math.sin(angle) + baseline;
      const turned = { left, right: left + width, top: bottom - 0.75 * size, bottom };
      return text.trim() === '' ? [] : { text, size, angle, turned, ...box };
    },
  );
}

const overlap = (a: Text, b: Text) => (a.angle === b.angle ? intersect(a.turned, b.turned) : intersect(a, b));

const intersect = (a: Box, b: Box) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0;

/** A text and its white outline are in the same place. */
const isOutline = (a: Text, b: Text) => a.text === b.text && a.left === b.left && a.top === b.top;

/**
 * Lists the texts that are too small on a printed page, are cut off, overlap, or leave the unit of a latency to an axis title.
 *
 * @param isList whether the chart is read row by row, so that it may be longer than a page
 */
export function legibilityProblems(svg: string, isList = false): string[] {
  const [width, height] = /viewBox="0 0 (\S+) ([^"]+)"/.exec(svg)!.slice(1).map(Number) as [number, number];
  const scale = Math.min(1, PAGE.width / width, isList ? 1 : PAGE.height / height);
  const texts = textsIn(svg);
  const smallest = scale * texts.reduce((least, { size }) => Math.min(least, size), Infinity);
  const problems = texts.flatMap((a, i) => [
    (a.left < 0 || a.top < 0 || a.right > width || a.bottom > height) && `"${a.text}" is cut off`,
    /\(ms\)|^ms\b/.test(a.text) && `the labels of the axis "${a.text}" have no unit`,
    ...texts.slice(0, i).map((b) => overlap(a, b) && !isOutline(a, b) && `"${a.text}" overlaps "${b.text}"`),
  ]);
  const isSmall =
    smallest < SIZE_MIN - 0.01 &&
    `on a page, ${width} × ${height} px leave texts of ${smallest.toFixed(1)} px`;
  return [...new Set([isSmall, ...problems])].filter((problem) => problem !== false);
}
