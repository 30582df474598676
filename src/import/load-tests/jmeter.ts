/** Reads the results of JMeter. See "CSV Log format" and "Sample Attributes" in the chapter "Listeners" of its manual. */
import type { Format } from '../found.js';
import { csvReader, hasTitle, layoutIn, rowOf } from './csv.js';
import { isTotal, Samples } from './jmeter-samples.js';

const FIRST = 'timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success';
/** The default columns of several versions, for files without a header. */
const DEFAULTS = [
  'bytes,Latency',
  'bytes,grpThreads,allThreads,Latency',
  'failureMessage,bytes,grpThreads,allThreads,Latency,IdleTime',
  'failureMessage,bytes,sentBytes,grpThreads,allThreads,Latency,IdleTime,Connect',
  'failureMessage,bytes,sentBytes,grpThreads,allThreads,URL,Latency,IdleTime,Connect',
].map((rest) => `${FIRST},${rest}`.toLowerCase().split(','));

const hasHeader = (first: readonly string[]): boolean =>
  hasTitle(first, 'elapsed') && hasTitle(first, 'label', 'threadname', 'allthreads');

const isSample = (first: readonly string[]): boolean =>
  /^\d{13},\d+,(true|false)$/i.test([first[0], first[1], first[7]].join());

export const jmeterCsv: Format<string> = {
  name: 'JMeter CSV',
  matches(head) {
    const { titles, first } = layoutIn(head, hasHeader);
    return titles !== undefined || isSample(first);
  },
  start(file, found, head) {
    // JMeter writes only whole numbers, so a spreadsheet's `1.200` and `1,200` both mean 1200.
    const layout = { ...layoutIn(head, hasHeader), mark: 'none' } as const;
    const samples = new Samples(file, found);
    if (layout.titles !== undefined) return csvReader(layout, samples);
    const { first } = layout;
    const titles = DEFAULTS.find(({ length }) => length === first.length) ?? FIRST.toLowerCase().split(',');
    found.warnings.push(
      `${file}: there is no header, so the columns are assumed to be ${titles.join(', ')}.`,
    );
    return csvReader({ ...layout, titles: first.map((_, i) => titles[i] ?? '') }, samples);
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
          const row = rowOf((title) => values.get(ATTRIBUTES[title]), '.');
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
