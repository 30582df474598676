/** Writes the report of a history that fails: its explanation, and its operations in the viewer of counterexamples. */
import { basename, extname, join, relative } from 'node:path';
import { escapeHtml } from '../../../../reports/pages/escape-html.js';
import { answerHtml } from '../../../../reports/pages/html.js';
import { htmlDocument } from '../../../../reports/pages/html-report.js';
import { viewerHtml } from '../../../../reports/pages/viewer.js';
import { showJson } from '../../../analysis/check/objects/value.js';
import { processName } from '../../../analysis/history/history.js';
import type { Chain, ChainStep } from '../../../analysis/results/chain.js';
import { takeFreeFolder } from '../../files/write/folder.js';
import { hashOf, slug } from '../results.js';
import type { Counterexample } from './output.js';

const REPORT = 'report.html';
/** Of a longer list of operations, the last ones are shown. */
const OPERATIONS_MAX = 100;

/** Returns the path of the report. */
export function writeReport(file: string, failures: readonly Counterexample[], out: string): string {
  const html = htmlDocument(file, [
    `<h1>${escapeHtml(file)}</h1>`,
    ...failures.flatMap(({ explanation, window }) => [
      answerHtml('fail', escapeHtml(explanation)),
      window.length === 0 ? '' : viewerHtml(eventsOf(window)),
    ]),
  ]);
  const home = join(out, slug(basename(file, extname(file))));
  using folder = takeFreeFolder(join(home, `check-${hashOf([html])}`), REPORT);
  folder.add(new Map([[REPORT, html]]));
  return relative('', join(folder.path, REPORT));
}

type Listed = Counterexample['window'][number];

/** Each invocation and each completion is a step. The state of a process is its latest operation. */
function eventsOf(window: readonly Listed[]): Chain {
  const events = window
    .slice(-OPERATIONS_MAX)
    .flatMap((operation) => [
      { operation, position: operation.start, isEnd: false },
      ...(Number.isFinite(operation.end) ? [{ operation, position: operation.end, isEnd: true }] : []),
    ])
    .sort((a, b) => a.position - b.position);
  const omitted = window.length - OPERATIONS_MAX;
  return events.map(({ operation, position, isEnd }, i): ChainStep => {
    const { key, invokedAt = 0, completedAt = 0 } = operation;
    const node = processName(operation);
    const event = eventText(operation, isEnd);
    const sentIn = 1 + events.findIndex((each) => each.operation === operation);
    return {
      time_s: (isEnd ? completedAt : invokedAt) / 1e9,
      nodes: [node],
      text: `${node} ${event}${Number.isInteger(position) && position >= 0 ? ` (event ${position})` : ''}`,
      event,
      effect: '',
      isWitness: false,
      isFault: false,
      messages: isEnd ? [{ from: node, to: node, sentIn, fate: 'delivered' }] : [],
      states: [{ node, fields: [event] }],
      ...(key !== undefined && { key: showJson(key) }),
      ...(i === 0 && omitted > 0 && { omittedBefore: omitted }),
    };
  });
}

function eventText({ f, key, input, output, outcome }: Listed, isEnd: boolean): string {
  const call = `${f}${input === null ? '' : ` ${showJson(input)}`}${key === undefined ? '' : ` on key ${showJson(key)}`}`;
  if (!isEnd) return `invokes ${call}${outcome === 'info' ? ', which never completes' : ''}`;
  return `completes ${call}: ${outcome === 'ok' ? `ok ${showJson(output)}` : outcome}`;
}
