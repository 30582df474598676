/** What the page and its workers send each other. Plain data. */

import type { Layout } from '../../../reports/charts/system/layout.js';
import type { Block } from '../../../reports/pages/page.js';
import type { Spec } from '../../analysis/results/chart.js';
import type { ReportData } from '../../analysis/results/result.js';
import type { Problem } from '../../language/problem.js';
import type { PackedFile } from '../../scenario/source.js';

/** What `foretell open` puts into the page. */
export interface Opened {
  /** The user's file, if there is one, and the templates. The page opens the first. */
  readonly starts: readonly (PackedFile & { readonly title: string })[];
  /** A preview of the first scenario, shown while the workers start. */
  readonly glimpse: Metrics | undefined;
}

/** A request to a worker. It supersedes the previous request. */
export interface Sent {
  readonly id: number;
  readonly request: Request;
}

export interface Request extends PackedFile {
  readonly task: 'glimpse' | 'runs';
  /** Whether the scenario came from a link. A large scenario from a link is not run automatically. */
  readonly fromLink: boolean;
  /** The paths that sliders have changed. These changes may leave other settings without effect. */
  readonly varied?: readonly string[];
}

export type Reply =
  /** The first reply to every request; runs follow if there are no problems. */
  | { readonly kind: 'read'; readonly problems: readonly Problem[] }
  | Metrics
  | { readonly kind: 'ended'; readonly why: string };

export interface Metrics {
  readonly kind: 'figures';
  /**
   * How far the runs have progressed. `glimpse` is a preview from the start of one run. `partial` and `complete` cover
   * some or all of the file's runs. `refined` covers more or longer runs.
   */
  readonly stage: 'glimpse' | 'partial' | 'complete' | 'refined';
  readonly report: ReportData;
  readonly layout: Layout;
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
