/**
 * The width for which charts are laid out: that of a page, or within {@link forPhone} that of a phone.
 *
 * A chart asks for the width while it builds its specification, so no constant may be derived from it.
 */

import { PADDING, widestOf } from './theme.js';

/** The width of a whole chart in pixels, including axes, labels and padding. A screen of 390 pixels scales the second down a little. */
export const WIDTHS = { page: 700, phone: 440 };
/** The room for the padding and for a numeric axis on the left. */
const MARGINS = 90;

let current = WIDTHS.page;

/** Builds a specification for a phone. It has the same title as that for a page. */
export function forPhone<T>(build: () => T): T {
  const before = current;
  current = WIDTHS.phone;
  try {
    return build();
  } finally {
    current = before;
  }
}

export const isForPhone = (): boolean => current === WIDTHS.phone;

/** The width inside the padding. */
export const contentWidth = (): number => current - 2 * PADDING;

/** The width of the drawing area, if it has a numeric axis on its left. */
export const plotWidth = (): number => current - MARGINS;

/** A narrower drawing area would show nothing, so a chart with long names grows instead. */
export const PLOT_WIDTH_MIN = 150;

/** The width of the drawing area that remains beside an axis with these names. */
export const widthBeside = (names: readonly string[]): number =>
  Math.max(PLOT_WIDTH_MIN, Math.min(plotWidth(), Math.floor(contentWidth() - 20 - widestOf(names))));
