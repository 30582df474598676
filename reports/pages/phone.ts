/** When a page shows the charts that are laid out for a phone, and how far it may scale them down. */

/** Below this width, the labels of a chart for a page would have less than 10 pixels. */
export const PHONE = 'screen and (max-width: 38rem)';

const TEXT_SIZE_MIN = 9;

/** The least width in pixels at which all labels of a picture are legible. In less room, the picture scrolls. */
export function legibleWidth(svg: string): number {
  const width = Number(/viewBox="0 0 ([\d.]+)/.exec(svg)![1]);
  const sizes = svg.matchAll(/font-size="([\d.]+)px"/g).map(([, size]) => Number(size));
  return Math.ceil((width * TEXT_SIZE_MIN) / sizes.reduce((a, b) => Math.min(a, b), Infinity));
}
