/** The messages between the page and its web workers. */

import type { Scene } from '../../../reports/charts/system/scene.js';
import type { Block } from '../../../reports/pages/page.js';
import type { Spec } from '../../analysis/results/chart.js';
import type { ReportData } from '../../analysis/results/result.js';
import type { Problem } from '../../language/problem.js';
import type { PackedFile } from '../../scenario/source.js';

/** The data that `foretell open` embeds in the page. */
export interface Opened {
  /** The user's file, if there is one, and the templates. The page opens the first. */
  readonly starts: readonly (PackedFile & { readonly title: string })[];
  /** A preview of the first scenario, shown while the workers start. */
  readonly preview: Metrics | undefined;
}

/** A request to a worker. It supersedes the previous request. */
export interface Sent {
  readonly id: number;
  readonly request: Request;
}

export interface Request extends PackedFile {
  readonly task: 'preview' | 'runs';
  /** Whether the scenario came from a link. A large scenario from a link is not run automatically. */
  readonly fromLink: boolean;
  /** The paths that sliders have changed. The parser accepts settings that have no effect because of these changes. */
  readonly varied?: readonly string[];
}

export type Reply =
  /** The first reply to every request; runs follow if there are no problems. */
  | { readonly kind: 'read'; readonly problems: readonly Problem[] }
  | Metrics
  | { readonly kind: 'ended'; readonly why: string };

export interface Metrics {
  readonly kind: 'metrics';
  /**
   * How far the runs have progressed. `preview` covers the start of one run. `partial` and `complete` cover
   * some or all of the file's runs. `refined` covers more or longer runs.
   */
  readonly stage: 'preview' | 'partial' | 'complete' | 'refined';
  readonly report: ReportData;
  readonly layout: Scene;
  /** The report's page, without charts. */
  readonly blocks: readonly Block[];
  readonly charts: readonly Picture[];
}

export interface Picture {
  readonly name: string;
  readonly title: string;
  readonly question: string;
  readonly howToRead: string;
  readonly spec: Spec;
}

export type Painted = { readonly svg: string } | { readonly error: string };
