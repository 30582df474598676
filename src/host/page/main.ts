/**
 * Starts the page and connects its parts.
 *
 * The scenario's text is the main state: the controls and faults edit it, and every edit runs it again.
 */

import { withMix } from '../../experiment/search/sensitivity/inputs.js';
import { withFault, withFaultTime, withoutValue, withValue } from '../../scenario/edit.js';
import { copiesAfter, type Override, valuesIn, withInherited } from '../../scenario/settings.js';
import { createAddress } from './address.js';
import { byId, part, runScript } from './dom.js';
import { createEngine } from './engine.js';
import { PREFIX } from './link.js';
import type { Answer, Design, Metrics, Opened, Outline, PlannedFault, Reply } from './messages.js';
import { showAnswer, showNoVerdict, showPendingChecks, showQuestion } from './view/answer.js';
import { connectFiles } from './view/files.js';
import { notify } from './view/notice.js';
import { connectPanels } from './view/panels.js';
import { createRemedies } from './view/remedies.js';
import { createResults } from './view/results.js';
import { createStatus } from './view/status.js';
import { createSystem } from './view/system.js';

/** The scenario is rerun after the user has stopped typing for this long. */
const TYPING_MS = 300;

const opened: Opened = JSON.parse(byId('opened').textContent);
const { original, preview, advice } = opened;
let design = original;
let typing: number | undefined;
/** Counts the gestures, such as the drags of sliders. Undo reverts all the changes of one. */
let gestures = 0;
let outline: Outline | undefined;
/** Those who wait for the parser to read the current design. It is `undefined` once the parser has replied. */
let waiting: (() => void)[] | undefined;
let ineffective: readonly string[] = [];
/** The latest result of the current design, unless there is only a preview. */
let latest: Answer | Metrics | undefined;

const address = createAddress(original);
const results = createResults();
const showRemedies = createRemedies(edit);
const status = createStatus(() => load(design), stop);
const system = createSystem({ change, add: addFault, remove: removeFault });
const showFiles = connectFiles(opened, {
  current: () => design,
  open(next) {
    system.outdateFaults();
    load(next);
  },
  link: () => address.link(design),
  async ineffective() {
    // Only controls leave settings without effect.
    if (!design.varied?.length) return [];
    if (waiting) await new Promise<void>((resume) => waiting!.push(resume));
    return ineffective;
  },
});
/** The workers and the editor start only after the whole page has loaded and the first results have been painted. */
const loaded = new Promise((resolve) =>
  addEventListener('load', () => requestAnimationFrame(() => setTimeout(resolve))),
);
const engine = loaded.then(() => createEngine(receive, advice));
const editor = loaded.then(() => runScript('editor-script')).then(() => editorScript.createEditor(typed));

function typed(next: Design): void {
  design = next;
  address.keep(design);
  system.outdateFaults();
  outdate();
  clearTimeout(typing);
  typing = setTimeout(() => run(design), TYPING_MS);
}

function change(settings: readonly Override[]): void {
  const values = withInherited(valuesIn(design.text, []), copiesAfter(design.text, []));
  const text = settings.flatMap((setting) => withMix(setting, values)).reduce(withValue, design.text);
  edit(
    text,
    settings.map(({ path }) => path),
    gestures,
  );
}

function addFault(fault: string, firstAt: string): void {
  const text = withFault(withFaultTime(design.text, firstAt), fault);
  const isAdded = text !== design.text;
  edit(text, []);
  notify(
    isAdded
      ? `Added to the scenario: ${fault}`
      : 'No fault was added, because the scenario is not valid YAML.',
  );
}

function removeFault({ path }: PlannedFault): void {
  edit(withoutValue(design.text, path), ['faults']);
}

/** Replaces the text on behalf of a control, which has changed the values at these paths. */
function edit(text: string, changed: readonly string[], gesture?: number): void {
  load({ ...design, text, varied: [...new Set([...(design.varied ?? []), ...changed])] }, gesture);
}

function load(next: Design, gesture?: number): void {
  address.keep(next);
  run(next, false, gesture);
}

function run(next: Design, fromLink = false, gesture?: number): void {
  design = next;
  clearTimeout(typing);
  typing = undefined;
  engine.then((ready) => ready.run(design, fromLink));
  editor.then(({ show }) => show(next, gesture));
  notify('');
  outdate();
}

function outdate(): void {
  latest = undefined;
  waiting ??= [];
  document.title = `${design.file} – Foretell`;
  showFiles(design);
  document.body.dataset.stage = 'stale';
  results.outdate();
  showRemedies(design.text);
  showNoVerdict('Running', 'The scenario has changed. Results in grey are outdated.');
  status.running('Running…');
}

function receive(reply: Reply): void {
  // While the user types, replies still describe the previous text.
  if (typing !== undefined) return;
  if (reply.kind === 'invalid') {
    parsed([]);
    editor.then(({ mark }) => mark(reply.problems));
    status.idle('Not run.');
    showNoVerdict('Not run', 'The scenario has errors. Select an error to go to its line.');
  } else if (reply.kind === 'read') {
    outline = reply.outline;
    parsed(outline.ineffective);
    editor.then(({ mark }) => mark([]));
    showQuestion(outline);
    system.showOutline(outline);
  } else if (reply.kind === 'progress') {
    const { isOfFile, done, total } = reply;
    status.running(`${isOfFile ? 'Running' : 'Refining'}: ${done} of ${total}`, done / total);
  } else if (reply.kind === 'searching') status.running(`Searching for a remedy: run ${reply.done + 1}`);
  else if (reply.kind === 'checking') status.running(`Checking the result: run ${reply.done + 1}`);
  else if (reply.kind === 'metrics') showMetrics(reply);
  else if (reply.kind === 'answer') {
    latest = reply;
    showAnswer(reply, true);
  } else end(reply.why);
}

function parsed(paths: readonly string[]): void {
  ineffective = paths;
  for (const resume of waiting ?? []) resume();
  waiting = undefined;
}

function showMetrics(metrics: Metrics): void {
  document.body.dataset.stage = metrics.stage;
  results.show(metrics);
  system.show(metrics);
  performance.mark(metrics.stage);
  const isPreview = metrics.stage === 'preview';
  if (!isPreview) latest = metrics;
  if (metrics.stage !== 'partial') showRemedies(design.text, isPreview ? undefined : metrics.report.result);
  if (latest) showAnswer(latest, true);
  else showPreview();
}

function showPreview(): void {
  showNoVerdict('Running', 'These numbers are a preview. The verdict follows after the first run.');
  if (outline) showPendingChecks(outline);
}

function end(why: string): void {
  status.idle(why);
  if (latest) showAnswer(latest, false);
  else showNoVerdict('No result', why);
}

function stop(): void {
  engine.then((ready) => ready.stop());
  end('Stopped.');
}

async function followAddress(): Promise<void> {
  try {
    const found = await address.read();
    if (found === undefined) run(original);
    else if (found.kind === 'superseded') {
      offerToUndo(found.design);
      load(original);
      notify(`${original.file} has changed, and this is its new version. Undo restores the previous design.`);
    } else {
      if (found.kind === 'edit') offerToUndo(original);
      run(found.design, found.kind === 'link');
    }
  } catch (error) {
    load(original);
    notify(`The link cannot be opened: ${(error as Error).message}. Showing ${design.file} instead.`);
  }
}

/** Puts a design into the editor's history, ahead of the one that is shown next. */
function offerToUndo(earlier: Design): void {
  editor.then(({ show }) => show(earlier));
}

byId('undo').onclick = () => editor.then(({ undo }) => undo());
for (const type of ['pointerdown', 'change']) addEventListener(type, () => gestures++);
addEventListener('hashchange', followAddress);
connectPanels();
// An edit before the first run must be undone to the page's own design.
if (!location.hash.startsWith(PREFIX)) offerToUndo(original);
const first = location.hash.startsWith(PREFIX) ? [] : preview;
for (const reply of first) receive(reply);
const embedded = outline;
if (embedded)
  part('outlined')
    .json()
    .then((parts) => outline === embedded && system.showOutline({ ...embedded, parts }));
loaded.then(() => {
  followAddress();
  // The embedded preview describes the scenario that has just started, so it is not stale.
  if (first.at(-1)?.kind !== 'metrics') return;
  document.body.dataset.stage = 'preview';
  showPreview();
});
