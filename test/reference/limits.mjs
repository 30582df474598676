/** The reference page of the limits of size and nesting, from the constants that enforce them. */
import { formatBytes, formatCount, formatDuration } from '../../dist/src/analysis/format.js';
import { DEPTH_MAX as HISTORY_DEPTH_MAX } from '../../dist/src/analysis/history/problem.js';
import { POINTS_MAX } from '../../dist/src/experiment/search/sweep/plan.js';
import { COUNT_MAX as PARTITION_KEYS_MAX } from '../../dist/src/host/cli/partition/keys.js';
import { NODES_MAX as PARTITION_NODES_MAX } from '../../dist/src/host/cli/partition/members.js';
import { JOBS_MAX, RUNS_MAX } from '../../dist/src/host/cli/shared-options.js';
import { BYTES_MAX } from '../../dist/src/host/files/read.js';
import { BYTES_MAX as LINK_BYTES_MAX } from '../../dist/src/host/page/link.js';
import { LINE_MAX } from '../../dist/src/host/traces/text.js';
import * as imports from '../../dist/src/import/limits.js';
import { DEPTH_MAX as SPAN_DEPTH_MAX } from '../../dist/src/import/traces/link.js';
import { END_OF_TIME } from '../../dist/src/kernel/time.js';
import { VALUES_MAX } from '../../dist/src/language/data-file.js';
import { BRANCHES_MAX } from '../../dist/src/language/distributions/weighted.js';
import { DEEPEST, LARGEST_FILE, MOST_NODES } from '../../dist/src/language/document.js';
import { DEEPEST as BRACKETS_MAX } from '../../dist/src/language/expression.js';
import { KEYS_MAX } from '../../dist/src/language/keys/key-choice.js';
import { REQUESTS_MAX } from '../../dist/src/language/keys/trace.js';
import { ROW_LINES_MAX } from '../../dist/src/language/table/table.js';
import { CALL_DEPTH_MAX } from '../../dist/src/model/operations.js';
import { CLASSES_MAX } from '../../dist/src/scenario/key-classes.js';
import { TOTAL_MAX } from '../../dist/src/scenario/keys/shared.js';
import { COPIES_MAX, REGIONS_MAX, ZONES_MAX } from '../../dist/src/scenario/places/keys.js';
import { FILES_BYTES_MAX } from '../../dist/src/scenario/read/files.js';
import { MOST_VARIANTS } from '../../dist/src/scenario/read/hunt.js';
import { MOST_RULES } from '../../dist/src/scenario/read/network.js';
import { MOST_VALUES } from '../../dist/src/scenario/sweep-values.js';
import { FAULTS_MAX } from '../../dist/src/sim/faults/index.js';
import { SESSIONS_MAX } from '../../dist/src/sim/sessions/spec.js';
import { OPERATIONS_MAX } from '../../dist/src/sim/workload/transaction-kinds/keyword.js';
import { table } from './markdown.mjs';

/** For each area: what is limited, the limit, and how it is written unless it is a count. */
const LIMITS = {
  'scenario file': [
    ['size', LARGEST_FILE, formatBytes],
    ['size in a link to the browser page', LINK_BYTES_MAX, formatBytes],
    ['levels of nesting', DEEPEST],
    ['values, with aliases expanded', MOST_NODES],
    ['levels of brackets in an expression', BRACKETS_MAX],
    ['branches of a mixture', BRANCHES_MAX],
    ['`files` of a program', FILES_BYTES_MAX, formatBytes],
  ],
  system: [
    ['nodes in all groups', TOTAL_MAX.nodes],
    ['clients in all groups', TOTAL_MAX.clients],
    ['sessions of a group', SESSIONS_MAX],
    ['depth of nested calls', CALL_DEPTH_MAX],
    ['regions', REGIONS_MAX],
    ['zones of a region', ZONES_MAX],
    ['copies of a stack', COPIES_MAX],
    ['entries of `network.links`', MOST_RULES],
    ['faults', FAULTS_MAX],
    ['keys', KEYS_MAX],
    ['key classes', CLASSES_MAX],
    ['keys in a transaction', OPERATIONS_MAX],
    ['simulated time', END_OF_TIME, formatDuration],
  ],
  table: [
    ['size of a file for `empirical`, arrivals or `theory`', BYTES_MAX.data, formatBytes],
    ['values for `empirical` or arrivals', VALUES_MAX],
    ['requests for `keys: trace(…)`', REQUESTS_MAX],
    ['line of a cache trace', LINE_MAX, formatBytes],
    ['lines of one row', ROW_LINES_MAX],
  ],
  history: [
    ['size', BYTES_MAX.history, formatBytes],
    ['levels of nesting in an event', HISTORY_DEPTH_MAX],
  ],
  import: [
    ['JSON document, or one line of any file', imports.JSON_BYTES_MAX, formatBytes],
    ['YAML document', imports.YAML_BYTES_MAX, formatBytes],
    ['uses of a YAML anchor', imports.YAML_ALIASES_MAX],
    ['values of a manifest, with aliases expanded', imports.MANIFEST_VALUES_MAX],
    ['spans in all files', imports.SPANS_MAX],
    ['depth of a trace; deeper spans are left out and counted', SPAN_DEPTH_MAX],
    ['samples in a file of JMeter', imports.JMETER_SAMPLES_MAX],
    ['services or workloads', imports.SERVICES_MAX],
  ],
  commands: [
    ['`--runs`', RUNS_MAX],
    ['`--jobs`', JOBS_MAX],
    ['values of one parameter of a sweep', MOST_VALUES],
    ['points of a sweep', POINTS_MAX],
    ['combinations of `hunt.vary`', MOST_VARIANTS],
    ['size of a result, shard or checkpoint that is read', BYTES_MAX.result, formatBytes],
    ['nodes of `partition`', PARTITION_NODES_MAX],
    ['keys of `partition`', PARTITION_KEYS_MAX],
    ['size of their file', BYTES_MAX.keys, formatBytes],
  ],
};

export const limitsPage = () => [
  '# Limits',
  'Beyond a limit, a command ends with a message and the exit code 64. A limit of size also applies to a pipe. ' +
    'The range of a single setting is given with that setting. Cache traces for `foretell cache` are streamed, and may have any length.',
  table(
    ['area', 'limit on', 'at most'],
    Object.entries(LIMITS).flatMap(([area, limits]) =>
      limits.map(([what, limit, format = formatCount]) => [area, what, format(limit)]),
    ),
  ),
];
