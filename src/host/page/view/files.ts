/** The ways in which a design enters and leaves the page: examples, YAML files, a copy of the page, and links. */
import { LARGEST_FILE } from '../../../language/document.js';
import { withoutValue } from '../../../scenario/edit.js';
import type { PackedFile } from '../../../scenario/source.js';
import { byId, html, part } from '../dom.js';
import { BYTES_MAX } from '../link.js';
import type { Design, Opened } from '../messages.js';
import { save } from '../save.js';
import { pageWith } from '../saved-page.js';
import { notify } from './notice.js';

export interface Designs {
  current(): Design;
  open(design: Design): void;
  /** Resolves to the settings of the current design that have no effect, once it has been parsed. */
  ineffective(): Promise<readonly string[]>;
  /** Makes the address a link to the current design. */
  link(): Promise<void>;
}

/** Returns a function that adapts the buttons to a design. */
export function connectFiles(opened: Opened, designs: Designs): (design: Design) => void {
  const showExample = connectExamples(opened, designs);
  const chooser = byId<HTMLInputElement>('chosen');
  const share = byId<HTMLButtonElement>('share');
  // The data files stay, because a new version of the page's own file needs them.
  const read = async (file: File) => {
    if (file.size > LARGEST_FILE)
      return notify(`${file.name} is not opened, because it is larger than 1 MiB.`);
    const text = (await file.text()).replaceAll(/\r\n?/g, '\n');
    designs.open({ file: file.name, text, data: opened.original.data });
  };
  byId('open').onclick = () => chooser.click();
  chooser.onchange = () => {
    const [file] = chooser.files!;
    if (file) read(file).catch(() => notify(`${file.name} cannot be read.`));
    // Otherwise, choosing the same file again would do nothing.
    chooser.value = '';
  };
  byId('save').onclick = () => saveYaml(designs);
  byId('send').onclick = () => savePage(opened, designs.current());
  share.onclick = () =>
    copyLink(designs).catch((error: Error) => notify(`No link was created: ${error.message}.`));
  // Nobody else can open the address of a local file.
  share.hidden = !location.protocol.startsWith('http');
  byId('send').classList.toggle('primary', share.hidden);
  return (design) => {
    const obstacle = whyNoLink(design);
    showExample(design);
    share.disabled = obstacle !== undefined;
    share.title = obstacle ? `A link cannot include ${obstacle}. Use Save page.` : '';
  };
}

function connectExamples({ original, isOwn, examples }: Opened, designs: Designs) {
  const choice = byId<HTMLSelectElement>('starts');
  const starts = isOwn ? [{ title: original.file, section: 'Your file' }, ...examples] : examples;
  let chosen: Design | undefined;
  for (const [label, entries] of Map.groupBy(starts.entries(), ([, { section }]) => section)) {
    const options = entries.map(([value, { title }]) => html('option', { value }, title));
    choice.append(html('optgroup', { label }, ...options));
  }
  choice.onchange = async () => {
    const index = Number(choice.value);
    const files: readonly PackedFile[] = await part('examples').json();
    chosen = (isOwn ? [original, ...files] : files)[index]!;
    designs.open(chosen);
  };
  return ({ file }: Design) => {
    if (file !== chosen?.file) choice.selectedIndex = 0;
  };
}

const dataFilesOf = ({ text, data }: Design): readonly string[] =>
  data.map(([path]) => path).filter((path) => text.includes(path));

function whyNoLink(design: Design): string | undefined {
  const files = dataFilesOf(design);
  if (files.length > 0) return files.join(', ');
  return new TextEncoder().encode(design.text).length > BYTES_MAX
    ? `more than ${BYTES_MAX / 1024} KiB of YAML`
    : undefined;
}

async function saveYaml(designs: Designs): Promise<void> {
  const ineffective = await designs.ineffective();
  const { file, text } = designs.current();
  save(file, ineffective.reduce(withoutValue, text));
  if (ineffective.length > 0) notify(`The saved file omits what has no effect: ${ineffective.join(', ')}.`);
}

function savePage(opened: Opened, design: Design): void {
  const original = dataFilesOf(design).length > 0 ? design : { ...design, data: [] };
  const name = `${design.file.replace(/\.[^.]*$/, '')}.html`;
  save(name, pageWith({ ...opened, original, isOwn: true, preview: [] }));
  notify(
    `${name} has the design${original.data.length > 0 ? ', the data files' : ''} and the simulator. Anyone can open it in a browser.`,
  );
}

async function copyLink(designs: Designs): Promise<void> {
  await designs.link();
  const isCopied = await navigator.clipboard?.writeText(location.href).then(
    () => true,
    () => false,
  );
  notify(`The link is ${isCopied ? 'copied' : 'in the address bar'}. It contains the design.`);
}
