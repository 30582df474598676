/** The licences of the packages in a bundle. */
import { readdirSync, readFileSync } from 'node:fs';

/** @param modules absolute paths of the bundled files */
export function licencesOf(modules) {
  const folders = modules.map((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id)?.[0]);
  /** Packages with the same licence text, including its copyright line, share one copy of it. */
  const packagesByText = new Map();
  for (const folder of new Set(folders.filter(Boolean))) {
    const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
    const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
    const text = file ? readFileSync(`${folder}/${file}`, 'utf8') : '';
    packagesByText.set(text, [...(packagesByText.get(text) ?? []), `${name} ${version}, ${license}`]);
  }
  const texts = [...packagesByText].map(([text, packages]) => `${packages.toSorted().join('\n')}\n\n${text}`);
  return texts.toSorted().join('\n\n');
}
