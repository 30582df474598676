/** What the readers have found in the files that a user has given, and the interfaces of those readers. */
import type { Json } from '../kernel/json.js';
import type { Duration } from '../kernel/time.js';
import { SpanStore } from './traces/spans.js';

/** Latencies that were measured at one load. */
export interface Measurement {
  /** The file or folder, and the kind of data, such as `k6 summary`. */
  readonly source: string;
  readonly tool: string;
  /** The load in requests per second, and how requests were spaced, as far as the data says. */
  readonly rate: number | undefined;
  readonly spacing: 'constant' | 'poisson' | undefined;
  readonly requests: number;
  readonly failed: number | undefined;
  /** Whether the latencies include failed requests, with the time that they took. */
  readonly includesFailures: boolean;
  readonly mean: Duration | undefined;
  /** The known quantiles in ascending order. */
  readonly quantiles: readonly Quantile[];
  /** Evenly spaced quantiles, if the data holds more than `quantiles`. */
  readonly sample?: readonly Duration[];
  /** Set if a fixed number of clients each waited for a response before sending the next request. */
  readonly closed?: { readonly clients: number; readonly think: Duration };
}

export interface Quantile {
  readonly quantile: number;
  readonly value: Duration;
}

export class Found {
  readonly spans = new SpanStore();
  readonly measurements: Measurement[] = [];
  /** Kubernetes objects, with the file of each. */
  readonly manifests: { readonly file: string; readonly object: Json }[] = [];
  /** Parts of files that could not be read. */
  readonly problems: { readonly file: string; readonly line: number | undefined; readonly reason: string }[] =
    [];
  /** Reasons for which the data may mislead, as sentences. */
  readonly warnings: string[] = [];
}

/** Reads one file, item by item. An exception in `add` is reported with the line, and reading goes on. */
export interface Reader<Item> {
  add(item: Item): void;
  end?(): void;
}

/** A format of text files, or of JSON files. The items of a JSON file are its lines, or else its one document. */
export interface Format<Item> {
  readonly name: string;
  /** `first` is the first JSON value, or the first lines of a text. */
  matches(first: Item): boolean;
  start(file: string, found: Found): Reader<Item>;
}
