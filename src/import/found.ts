/** The data that was read from a user's files, and the interfaces of the file readers. */
import type { Json } from '../kernel/json.js';
import type { Duration } from '../kernel/time.js';
import type { ByPayload } from './sizes.js';
import { SpanStore } from './traces/spans.js';

/** Latencies that were measured at one load. */
export interface Measurement {
  /** The file or folder, and the kind of data, such as `k6 summary`. */
  readonly source: string;
  readonly tool: string;
  /** The load in requests per second, and the spacing of the requests, if known. */
  readonly rate: number | undefined;
  readonly spacing: 'constant' | 'poisson' | undefined;
  /** Set if the load changed during the test. `rate` is then its mean. */
  readonly profile?: readonly RatePoint[] | undefined;
  /** Set if only totals are known, so that the course of the load is assumed. */
  readonly isSummary?: boolean;
  readonly requests: number;
  readonly failed: number | undefined;
  /** Whether the latencies include the durations of failed requests. */
  readonly includesFailures: boolean;
  readonly mean: Duration | undefined;
  /** The known quantiles in ascending order. */
  readonly quantiles: readonly Quantile[];
  /** Ascending latencies that each stand for an equal share of the requests. A load test with any quantile has them. */
  readonly sample?: readonly Duration[] | undefined;
  /** Each is a size or a distribution, in the notation of scenario files. */
  readonly sizes?: ByPayload<string>;
  /** Set if a fixed number of clients each waited for a response before sending the next request. */
  readonly closed?: { readonly clients: number; readonly think: Duration };
}

/** The rate of requests per second at a time since the start of a test. It is linear between two such points. */
export interface RatePoint {
  readonly seconds: number;
  readonly rate: number;
}

/** A measured mean latency, and that of the imported scenario. `simulated` is absent if nothing succeeded. */
export interface Comparison {
  readonly name: string;
  readonly samples: number;
  readonly measured: Duration;
  readonly simulated: Duration | undefined;
}

export interface Quantile {
  readonly quantile: number;
  readonly value: Duration;
}

export class Found {
  readonly spans = new SpanStore();
  readonly measurements: Measurement[] = [];
  /** Kubernetes objects, each with the keys that the import does not read. The services of Compose files have the same form. */
  readonly manifests: { readonly object: Json; readonly unused: readonly string[] }[] = [];
  /** Parts of files that could not be read. */
  readonly problems: { readonly file: string; readonly line: number | undefined; readonly reason: string }[] =
    [];
  /** Sentences that explain why the data may be misleading. */
  readonly warnings: string[] = [];
  /** The sentences that say what became of the spans and rows, and the results of the import's run. */
  readonly account: string[] = [];
  readonly comparisons: Comparison[] = [];
  /** The other statistics that were compared with that run, and that differ nowhere. */
  readonly agreeing: string[] = [];
}

/** Reads one file, item by item. An exception in `add` is reported with the line, and reading goes on. */
export interface Reader<Item> {
  add(item: Item): void;
  end?(): void;
}

/** A text or JSON file format. For JSON, an item is one line of a JSON lines file, or else the whole document. */
export interface Format<Item> {
  readonly name: string;
  /** `first` is the first JSON value, or the first lines of a text. */
  matches(first: Item): boolean;
  start(file: string, found: Found, first: Item): Reader<Item>;
}
