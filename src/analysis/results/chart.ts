/**
 * The type of charts: a pure function from a result to a Vega-Lite specification.
 *
 * Specifications are plain JSON, which can be tested, compared and opened in any Vega editor.
 */

import type { Json } from '../../kernel/json.js';
import type { ReportData } from './result.js';

/** A Vega-Lite specification, or a part of one. */
export type Spec = { readonly [key: string]: Json };

/** A chart of a run's data, or of another kind of result. */
export interface Chart<Data = ReportData> {
  /** Name in scenario files and file names. */
  readonly name: string;
  readonly title: string;
  /** The question that the chart answers. */
  readonly question: string;
  /** Explains how to read this chart. Mentions only elements that are actually drawn. */
  readonly howToRead: (data: Data) => string;
  /** The data that the chart requires. It completes the sentence "not drawn, because there are no …". */
  readonly needs: string;
  readonly applies: (data: Data) => boolean;
  /** The main finding as a sentence, if there is one. Used as the chart's title and in the report. */
  readonly finding?: (data: Data) => string;
  /** If the finding says only where an expectation holds or fails, returns the text of that expectation. */
  readonly restates?: (data: Data) => string | undefined;
  /** Whether the finding is about a metric that the swept parameters do not affect. */
  readonly isConstant?: (data: Data) => boolean;
  /**
   * If the chart chooses among several expectations, returns the text of the chosen one. If that expectation made the
   * run fail, the chart comes first.
   */
  readonly proves?: (data: Data) => string | undefined;
  /** Builds the Vega-Lite specification. Called only if the chart is applicable. */
  readonly spec: (data: Data) => Spec;
}

/** Start and end, in seconds. */
export type Span = readonly [number, number];
