/** Says why a file matches no format. The supported tools also write files that hold nothing to import. */
import { listed } from '../kernel/text.js';
import { JSON_FORMATS, TEXT_FORMATS } from './formats.js';

const JMETER_REPORT = 'this is a report of JMeter; import the samples that jmeter -l writes';
const UNKNOWN = `the format is none of ${listed([...JSON_FORMATS, ...TEXT_FORMATS].map(({ name }) => name))}`;

const TEXTS: readonly (readonly [RegExp, string])[] = [
  [/\0/, 'the file is binary or in UTF-16; only text in UTF-8 is read, which may be compressed with gzip'],
  [/<jmeterTestPlan/, 'this is a test plan of JMeter; import the samples that jmeter -l writes'],
  [/^"?(Label"?.{1,2}# Samples|sampler_label)|\bsummary [+=] +\d+ in/, JMETER_REPORT],
  [
    /^"?(Method\W+Name\W+Error\W+Occurr?ences|Count\W+Message\W+Traceback)/,
    'this is a list of the errors in a Locust test, without latencies; the statistics are in PREFIX_stats.csv',
  ],
  [/Name +# reqs/, 'this is the console output of Locust; import the files that --csv writes'],
  [
    /^\W*(http_req|iteration)_duration\.{2}/m,
    'this is the console output of k6; import the file that --out json writes',
  ],
  [/^\s*<(!doctype )?html/i, 'this is an HTML page; import the data from which it was made'],
];

export const refusalOfText = (head: string): string =>
  TEXTS.find(([pattern]) => pattern.test(head))?.[1] ?? UNKNOWN;

export function refusalOfJson(value: unknown): string {
  const { resourceMetrics, resourceLogs, data, Total } = Object(value);
  if (resourceMetrics || resourceLogs)
    return `this is an OTLP export of ${resourceLogs ? 'logs' : 'metrics'}, and only traces are read`;
  if (data?.resultType) return 'this is the result of a Prometheus query; import the text of /metrics';
  if (Total?.sampleCount !== undefined) return JMETER_REPORT;
  return data === null || Object.keys(Object(data ?? value)).length === 0
    ? 'the JSON holds no data'
    : UNKNOWN;
}
