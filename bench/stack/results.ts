/** The files of one campaign of the benchmark. They are small, except the traces, which Git ignores. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Strain } from './machine.js';
import { type Changes, FOLDER } from './settings.js';

/** The results that the documentation quotes. */
export const PUBLISHED = join(FOLDER, 'results');

/** A value with its 95 % confidence interval, which needs several repetitions. */
export interface Estimate {
  readonly value: number;
  readonly low?: number | undefined;
  readonly high?: number | undefined;
}

/** What a prediction and a measurement both state. There is no p99 if 1 % of the requests failed. */
export interface Answer {
  readonly capacityPerS?: Estimate;
  /** The mean of the requests that succeeded. */
  readonly meanMs?: Estimate | undefined;
  readonly p99Ms?: Estimate | undefined;
  readonly failedShare?: number | undefined;
  /** The load of a point of the capacity curve. */
  readonly ratePerS?: number;
  /** The CPU time of the pinned service for each request. */
  readonly cpuMs?: number | undefined;
  /** The share of the requests during a fault that failed. */
  readonly errors?: Estimate | undefined;
  /** The time from the start of a fault until the SLO holds again: 0 if it always holds, and absent if it never does. */
  readonly recoveryS?: Estimate | undefined;
  /** The verdict on the p99 or, if the experiment asks for a collapse, on `no-collapse`. */
  readonly slo?: 'pass' | 'fail' | 'inconclusive';
}

export interface Remedy {
  readonly label: string;
  readonly set: Changes;
}

export interface Prediction extends Answer {
  readonly at: string;
  /** The first remedy. `null` means that Foretell was asked, and had none. */
  readonly remedy?: Remedy | null;
  /** For a corrected prediction, the mechanism that the first one lacked. */
  readonly because?: string;
}

export interface Conditions {
  readonly at: string;
  /** The worst values of all repetitions. */
  readonly strain: Strain;
  /** Why the machine may have been the bottleneck. */
  readonly invalid?: string | undefined;
}

export interface Measurement extends Answer, Conditions {
  readonly requests: number;
  readonly repetitions: readonly Answer[];
  /** For the capacity, the p99 at each rate of the search. */
  readonly levels?: readonly { readonly ratePerS: number; readonly p99Ms: Estimate | undefined }[];
}

export interface Recording extends Conditions, Answer {
  readonly requests: number;
  readonly cores: number;
  readonly versions: Readonly<Record<string, string | undefined>>;
}

interface Files {
  readonly recording: Partial<Recording>;
  /** A first prediction never changes once its experiment has been measured. */
  readonly first: Readonly<Record<string, Prediction>>;
  readonly corrected: Readonly<Record<string, Prediction>>;
  readonly measured: Readonly<Record<string, Measurement>>;
}

export class Results {
  readonly traces: string;
  readonly imported: string;

  constructor(readonly folder: string) {
    this.traces = join(folder, 'out', 'traces');
    this.imported = join(folder, 'imported.yaml');
  }

  /** The results of a further study, which are in a folder of their own. */
  of(study: 'cpu' | 'failure-modes'): Results {
    return new Results(join(this.folder, study));
  }

  read<Name extends keyof Files>(name: Name): Files[Name] {
    const file = join(this.folder, `${name}.json`);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : ({} as Files[Name]);
  }

  /** Replaces the file in one step, so that an interruption cannot damage it. */
  write<Name extends keyof Files>(name: Name, contents: Files[Name]): void {
    const file = join(this.folder, `${name}.json`);
    const rounded = (_: string, value: unknown) =>
      typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(4)) : value;
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(`${file}.new`, `${JSON.stringify(contents, rounded, 2)}\n`);
    renameSync(`${file}.new`, file);
  }

  /** The measurement, if it is valid. */
  measurement(key: string): Measurement | undefined {
    const found = this.read('measured')[key];
    return found?.invalid === undefined ? found : undefined;
  }

  /** Whether the experiment has been measured, even on a busy machine. */
  isMeasured(name: string): boolean {
    return name in this.read('measured');
  }

  /** The remedies of the first and of the corrected prediction, each once, by the keys of their measurements. */
  remedies(name: string): ReadonlyMap<string, Remedy> {
    const all = [this.read('first')[name]?.remedy, this.read('corrected')[name]?.remedy];
    return new Map(all.flatMap((remedy) => (remedy ? [[remedyKey(name, remedy), remedy]] : [])));
  }
}

export const remedyKey = (name: string, { set }: Remedy): string =>
  [name, ...Object.entries(set).map(([path, value]) => `${path}=${value}`)].join(' ');
