/**
 * Starts the page and connects its parts.
 *
 * The scenario's text is the main state: the controls and faults edit it, and every edit runs it again.
 */

import { withMix } from '../../experiment/search/sensitivity/inputs.js';
import { withFault, withFaultTime, withValue } from '../../scenario/edit.js';
import { copiesAfter, type Override, valuesIn, withInherited } from '../../scenario/settings.js';
import type { PackedFile } from '../../scenario/source.js';
import { createAddress } from './address.js';
import { byId, html, notify, part, runScript } from './dom.js';
import { createEngine } from './engine.js';
import { PREFIX } from './link.js';
import type { Answer, Metrics, Opened, Outline, Reply } from './messages.js';
import { save } from './save.js';
import { showAnswer, showNoVerdict, showPendingChecks, showQuestion } from './view/answer.js';
import { connectPanels } from './view/panels.js';
import { createRemedies } from './view/remedies.js';
import { createResults } from './view/results.js';
import { createStatus } from './view/status.js';
import { createSystem } from './view/system.js';

/** The scenario is rerun after the user has stopped typing for this long. */
const TYPING_MS = 300;

const { original, starts, preview, advice }: Opened = JSON.parse(byId('opened').textContent);
let design = original;
/** The paths that controls have changed since the design was opened. */
let varied = new Set<string>();
let typing: number | undefined;
let outline: Outline | undefined;
/** The latest result of the current design, unless there is only a preview. */
let latest: Answer | Metrics | undefined;

const address = createAddress(original);
const results = createResults();
const showRemedies = createRemedies((text) => load({ ...design, text }));
const status = createStatus(() => load(design), stop);
const system = createSystem(change, (fault, firstAt) => {
  const text = withFault(withFaultTime(design.text, firstAt), fault);
  const isAdded = text !== design.text;
  load({ ...design, text });
  notify(
    isAdded
      ? `Added to the scenario: ${fault}`
      : 'No fault was added, because the scenario is not valid YAML.',
  );
});
/** The workers and the editor start only after the whole page has loaded and the first results have been painted. */
const loaded = new Promise((resolve) =>
  addEventListener('load', () => requestAnimationFrame(() => setTimeout(resolve))),
);
const engine = loaded.then(() => createEngine(receive, advice));
const editor = loaded.then(() => runScript('editor-script')).then(() => editorScript.createEditor(typed));

function typed(text: string): void {
  design = { ...design, text };
  address.keep(design, varied);
  outdate();
  clearTimeout(typing);
  typing = setTimeout(() => run(design), TYPING_MS);
}

function change(settings: readonly Override[]): void {
  const values = withInherited(valuesIn(design.text, []), copiesAfter(design.text, []));
  for (const { path } of settings) varied.add(path);
  const text = settings.flatMap((setting) => withMix(setting, values)).reduce(withValue, design.text);
  load({ ...design, text });
}

function open(next: PackedFile): void {
  varied.clear();
  load(next);
}

function load(next: PackedFile): void {
  address.keep(next, varied);
  run(next);
}

function run(next: PackedFile, fromLink = false): void {
  design = next;
  clearTimeout(typing);
  typing = undefined;
  engine.then((ready) => ready.run(design, fromLink, [...varied]));
  editor.then(({ show }) => show(design.text));
  notify('');
  document.title = `${design.file} – Foretell`;
  outdate();
}

function outdate(): void {
  latest = undefined;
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
    editor.then(({ mark }) => mark(reply.problems));
    status.idle('Not run.');
    showNoVerdict('Not run', 'The scenario has errors. Select an error to go to its line.');
  } else if (reply.kind === 'read') {
    outline = reply.outline;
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
    if (found === undefined) {
      varied.clear();
      run(original);
    } else if (found.kind === 'superseded') {
      offerToUndo(found.design);
      open(original);
      notify(`${original.file} has changed, and this is its new version. Undo restores the previous design.`);
    } else {
      if (found.kind === 'edit') offerToUndo(original);
      varied = new Set(found.varied);
      run(found.design, found.kind === 'link');
    }
  } catch (error) {
    open(original);
    notify(`The link cannot be opened: ${(error as Error).message}. Showing ${design.file} instead.`);
  }
}

/** Puts a text into the editor's history, ahead of the design that is shown next. */
function offerToUndo({ text }: PackedFile): void {
  editor.then(({ show }) => show(text));
}

async function share(): Promise<void> {
  const files = design.data.map(([path]) => path).filter((path) => design.text.includes(path));
  if (files.length > 0) throw new Error(`a link cannot include ${files.join(', ')}; send this page instead`);
  await address.link(design, varied);
  const isCopied = await navigator.clipboard?.writeText(location.href).then(
    () => true,
    () => false,
  );
  notify(
    `The link is ${isCopied ? 'copied' : 'in the address bar'}. The part after # contains the scenario, and works with any copy of this page.`,
  );
}

const choice = byId<HTMLSelectElement>('starts');
for (const label of new Set(starts.map(({ section }) => section))) {
  const options = starts.flatMap(({ title, section }, i) =>
    section === label ? [html('option', { value: String(i) }, title)] : [],
  );
  choice.append(html('optgroup', { label }, ...options));
}
// Keep the data files when switching templates, because Undo can restore the scenario that needs them.
choice.onchange = async () => {
  const index = Number(choice.value);
  const files: readonly PackedFile[] = [original, ...(await part('examples').json())];
  open({ ...files[index]!, data: original.data });
};
byId('undo').onclick = () => editor.then(({ undo }) => undo());
byId('save').onclick = () => save(design.file, design.text);
byId('share').onclick = () =>
  share().catch((error: Error) => notify(`No link was created: ${error.message}.`));
addEventListener('hashchange', followAddress);
connectPanels();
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
