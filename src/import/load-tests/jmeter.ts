/** Reads the results of JMeter. See "CSV Log format" and "Sample Attributes" in the chapter "Listeners" of its manual. */
import type { Format } from '../found.js';
import { csvReader, titlesOf } from './csv.js';
import { isTotal, Samples } from './jmeter-samples.js';

const FIRST = 'timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success';
/** The default columns of several versions, for files without a header. */
const DEFAULTS = [
  'bytes,Latency',
  'bytes,grpThreads,allThreads,Latency',
  'failureMessage,bytes,grpThreads,allThreads,Latency,IdleTime',
  'failureMessage,bytes,sentBytes,grpThreads,allThreads,Latency,IdleTime,Connect',
  'failureMessage,bytes,sentBytes,grpThreads,allThreads,URL,Latency,IdleTime,Connect',
].map((rest) => titlesOf(`${FIRST},${rest}`));

const hasHeader = (first: readonly string[]): boolean =>
  first.includes('elapsed') && ['label', 'threadname', 'allthreads'].some((title) => first.includes(title));

const isSample = (first: readonly string[]): boolean =>
  /^\d{13},\d+,(true|false)$/.test([first[0], first[1], first[7]].join());

export const jmeterCsv: Format<string> = {
  name: 'JMeter CSV',
  matches: (head) => hasHeader(titlesOf(head)) || isSample(titlesOf(head)),
  start(file, found, head) {
    const first = titlesOf(head);
    const samples = new Samples(file, found);
    if (hasHeader(first)) return csvReader(first, samples);
    const titles = DEFAULTS.find(({ length }) => length === first.length) ?? titlesOf(FIRST);
    found.warnings.push(
      `${file}: there is no header, so the columns are assumed to be ${titles.join(', ')}.`,
    );
    return csvReader(titles, samples);
  },
};

/** The attribute for each column of the CSV format. */
const ATTRIBUTES: Readonly<Record<string, string>> = {
  timestamp: 'ts',
  elapsed: 't',
  idletime: 'it',
  label: 'lb',
  responsecode: 'rc',
  responsemessage: 'rm',
  threadname: 'tn',
  hostname: 'hn',
  success: 's',
  bytes: 'by',
  sentbytes: 'sby',
  allthreads: 'na',
  samplecount: 'sc',
};

export const jmeterXml: Format<string> = {
  name: 'JMeter XML',
  matches: (head) => /^\s*</.test(head) && head.includes('<testResults'),
  start(file, found) {
    const samples = new Samples(file, found);
    /** For each open element, whether it is a request. */
    const open: boolean[] = [];
    let rest = '';
    return {
      add(line) {
        const tags = `${rest} ${line}`.match(/<\/?(?:httpSample|sample)\b(?:[^">]|"[^"]*"?)*>?/g) ?? [];
        rest = tags.at(-1)?.endsWith('>') === false ? (tags as string[]).pop()! : '';
        for (const tag of tags) {
          if (tag.startsWith('</')) {
            open.pop();
            continue;
          }
          const values = new Map(
            Array.from(tag.matchAll(/(\w+)="([^"]*)"/g), ([, key, value]) => [key, value]),
          );
          const isInRequest = open.includes(true);
          const row = (title: string) => values.get(ATTRIBUTES[title]);
          if (!tag.endsWith('/>')) open.push(!isTotal(row));
          samples.add(row, isInRequest);
        }
      },
      end() {
        samples.end();
        if (rest !== '' || open.length > 0) throw new Error('the XML is cut off');
      },
    };
  },
};
