/** The formats that can be imported. The first that matches a file is used. */
import type { Format } from './found.js';
import { hdrLog, hdrPercentiles } from './load-tests/hdr-histogram.js';
import { jmeterCsv, jmeterXml } from './load-tests/jmeter.js';
import { k6Csv, k6Points, k6Summary } from './load-tests/k6.js';
import { locustCsv, locustJson } from './load-tests/locust.js';
import { prometheus } from './load-tests/prometheus.js';
import { requestsCsv } from './load-tests/requests-csv.js';
import { composeJson, composeYaml } from './manifests/compose.js';
import { kubernetesJson, kubernetesYaml } from './manifests/read.js';
import { jaeger } from './traces/jaeger.js';
import { otlp } from './traces/otlp.js';
import { zipkin } from './traces/zipkin.js';

export const JSON_FORMATS: readonly Format<unknown>[] = [
  otlp,
  jaeger,
  zipkin,
  k6Summary,
  k6Points,
  locustJson,
  kubernetesJson,
  composeJson,
];

export const TEXT_FORMATS: readonly Format<string>[] = [
  k6Csv,
  jmeterCsv,
  jmeterXml,
  locustCsv,
  hdrLog,
  hdrPercentiles,
  kubernetesYaml,
  composeYaml,
  prometheus,
  requestsCsv,
];
