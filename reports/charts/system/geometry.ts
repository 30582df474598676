/** The input and the output of the layout of the system diagram. */

/** A position in pixels, measured from the top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle; `x` and `y` are its top left corner. */
export interface Box extends Point, Size {}

/** `from` and `to` are indices of nodes. */
export interface Graph {
  /** `left` is room to keep free on the left of a node, in a layout from top to bottom. Frames are numbered from 0. */
  readonly nodes: readonly (Size & { readonly left?: Size; readonly frame?: number | undefined })[];
  readonly edges: readonly { readonly from: number; readonly to: number; readonly label: Size }[];
}

export interface Route {
  /** A chain of cubic Bézier curves: the start, then three points for each curve. It ends at the base of the arrowhead. */
  readonly points: readonly Point[];
  readonly tip: Point;
  readonly label: Box;
}

export interface Layout extends Size {
  readonly direction: 'down' | 'right';
  readonly nodes: readonly Box[];
  readonly edges: readonly Route[];
  readonly frames: readonly Box[];
}
