/** The limits of the files that an import reads. */
import { UsageError } from '../kernel/thrown.js';

const MIB = 1024 * 1024;

/** A JSON document, or one line of any file, is parsed as a whole. */
export const JSON_BYTES_MAX = 256 * MIB;
/** One document of a manifest or of a Compose file: its size, the uses of an anchor, and its values after aliases. */
export const YAML_BYTES_MAX = 8 * MIB;
export const YAML_ALIASES_MAX = 10_000;
export const MANIFEST_VALUES_MAX = 1_000_000;
/** The spans of all files, and the samples of one file of JMeter, stay in memory. */
export const SPANS_MAX = 5_000_000;
export const JMETER_SAMPLES_MAX = 5_000_000;
/** The services in the traces, and the workloads in the manifests. */
export const SERVICES_MAX = 1000;

/** Ends the whole import, whereas other errors only leave out a line. */
export class LimitError extends UsageError {}

export const inMebibytes = (bytes: number): string => `${bytes / MIB} MiB`;
