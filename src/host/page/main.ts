/**
 * Starts the page and connects its parts.
 *
 * The scenario's text is the main state: sliders and faults edit it, and every edit runs it again.
 */
import { withFault } from '../../scenario/edit.js';
import type { PackedFile } from '../../scenario/source.js';
import { byId, html, notify } from './dom.js';
import { createEngine } from './engine.js';
import { fragmentOf, PREFIX, textOf } from './link.js';
import type { Opened, Reply } from './messages.js';
import { save } from './save.js';
import { createResults } from './view/results.js';
import { showSliders } from './view/sliders.js';
import { createSystem } from './view/system.js';

/** The scenario is rerun after the user has stopped typing for this long. */
const TYPING_MS = 300;

const { starts, preview }: Opened = JSON.parse(byId('opened').textContent);
let design: PackedFile = starts[0]!;
/** The paths that sliders have changed since the design was opened. */
const varied = new Set<string>();
let typing: number | undefined;

const results = createResults();
const system = createSystem((fault) => {
  const text = withFault(design.text, fault);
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
const engine = loaded.then(() => createEngine(receive));
const editor = loaded.then(() => import('./view/editor.js')).then(({ createEditor }) => createEditor(typed));

function typed(text: string): void {
  design = { ...design, text };
  clearTimeout(typing);
  typing = setTimeout(() => load(design), TYPING_MS);
}

function open(next: PackedFile, fromLink = false): void {
  varied.clear();
  load(next, fromLink);
}

function load(next: PackedFile, fromLink = false): void {
  design = next;
  run(fromLink);
  showSliders(design.text, (path, edit) => {
    varied.add(path);
    design = { ...design, text: edit(design.text) };
    run();
  });
}

function run(fromLink = false): void {
  clearTimeout(typing);
  engine.then((ready) => ready.run(design, fromLink, [...varied]));
  editor.then(({ show }) => show(design.text));
  notify('');
  document.title = `${design.file} – Foretell`;
  document.body.dataset.stage = 'stale';
  showStatus('Running…', true);
}

function receive(reply: Reply): void {
  if (reply.kind === 'ended') showStatus(reply.why, false);
  else if (reply.kind === 'read') {
    editor.then(({ mark }) => mark(reply.problems));
    if (reply.problems.length > 0) showStatus('Not run: see the problems below the scenario.', false);
  } else {
    document.body.dataset.stage = reply.stage;
    results.show(reply);
    system.show(reply);
    performance.mark(reply.stage);
  }
}

function showStatus(text: string, isRunning: boolean): void {
  byId('status').textContent = text;
  byId('run').textContent = isRunning ? 'Stop' : 'Run';
  byId('run').onclick = isRunning ? stop : () => run();
}

function stop(): void {
  engine.then((ready) => ready.stop());
  showStatus('Stopped.', false);
}

async function followLink(): Promise<void> {
  if (!location.hash.startsWith(PREFIX)) return open(starts[0]!);
  try {
    open({ file: 'design.yaml', text: await textOf(location.hash), data: [] }, true);
  } catch (error) {
    open(starts[0]!);
    notify(`The link cannot be opened: ${(error as Error).message}. Showing ${design.file} instead.`);
  }
}

async function share(): Promise<void> {
  const files = design.data.map(([path]) => path).filter((path) => design.text.includes(path));
  if (files.length > 0) throw new Error(`a link cannot include ${files.join(', ')}; send this page instead`);
  history.replaceState(null, '', await fragmentOf(design.text));
  const isCopied = await navigator.clipboard?.writeText(location.href).then(
    () => true,
    () => false,
  );
  notify(
    `The link is ${isCopied ? 'copied' : 'in the address bar'}. The part after # contains the scenario, and works with any copy of this page.`,
  );
}

const choice = byId<HTMLSelectElement>('starts');
choice.append(...starts.map(({ title }) => html('option', {}, title)));
// Keep the data files when switching templates, because Undo can restore the scenario that needs them.
choice.onchange = () => open({ ...starts[choice.selectedIndex - 1]!, data: starts[0]!.data });
byId('undo').onclick = () => editor.then(({ undo }) => undo());
byId('save').onclick = () => save(design.file, design.text);
byId('share').onclick = () =>
  share().catch((error: Error) => notify(`No link was created: ${error.message}.`));
addEventListener('hashchange', followLink);
const first = location.hash.startsWith(PREFIX) ? undefined : preview;
if (first) receive(first);
loaded.then(() => {
  followLink();
  if (first) document.body.dataset.stage = first.stage;
});
