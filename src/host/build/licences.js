/** The licences of the third-party code in a bundle. */
import { readdirSync, readFileSync } from 'node:fs';

/** Notices in the comments of bundled files, which the bundlers remove. */
const NOTICES = [
  {
    title: 'fdlibm',
    file: /\/src\/kernel\/math\/(erf|exp|log|pow)\.ts$/,
    text: /Copyright.*?is preserved\./s,
  },
  { title: 'alea, in seedrandom', file: /\/seedrandom\/lib\/alea\.js$/, text: /Copyright.*?THE SOFTWARE\./s },
];

/**
 * Throws if a package has no licence text.
 *
 * @param modules absolute paths of the bundled files
 */
export function licencesOf(modules) {
  const folders = modules.map((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id)?.[0]);
  const packages = [...new Set(folders.filter(Boolean))].map(licenceOf);
  /** Packages with the same licence text, including its copyright line, share one copy of it. */
  const titlesByText = new Map();
  for (const { title, text } of [...packages, ...modules.flatMap(noticesIn)]) {
    if (!text?.trim()) throw new Error(`${title} is bundled, but has no licence text`);
    titlesByText.set(text, (titlesByText.get(text) ?? new Set()).add(title));
  }
  const texts = [...titlesByText].map(([text, titles]) => `${[...titles].toSorted().join('\n')}\n\n${text}`);
  return texts.toSorted().join('\n\n');
}

/** The text is that of the licence file, or else the MIT licence in the README. */
function licenceOf(folder) {
  const read = (pattern) => {
    const file = readdirSync(folder).find((each) => pattern.test(each));
    return file && readFileSync(`${folder}/${file}`, 'utf8');
  };
  const { name, version, license } = JSON.parse(read(/^package\.json$/));
  const text = read(/^licen[cs]e/i) ?? read(/^readme/i)?.match(/^Copyright.*?IN\sTHE\sSOFTWARE\.\s/ms)?.[0];
  return { title: `${name} ${version}, ${license}`, text };
}

const noticesIn = (path) =>
  NOTICES.filter(({ file }) => file.test(path)).map(({ title, text }) => ({
    title,
    text: text.exec(readFileSync(path, 'utf8'))?.[0].replace(/^( \*|\/\/) ?/gm, ''),
  }));
