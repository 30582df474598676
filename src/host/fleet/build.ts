/** Identifies the build, because only identical builds are guaranteed to produce identical results. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { invariant } from '../../kernel/invariant.js';

/** The possible paths of the bundle, relative to the bundle itself, to the sources and to the compiled modules. */
const PLACES = ['.', '../../../dist/bundle', '../../../bundle'];

/** A digest of 12 hex digits over the contents of all files of the bundle. */
export function buildDigest(): string {
  const folders = PLACES.map((place) => fileURLToPath(new URL(place, import.meta.url)));
  const bundle = folders.find(
    (folder) => existsSync(`${folder}/cli.js`) && existsSync(`${folder}/worker.js`),
  );
  invariant(bundle !== undefined, 'Foretell was built');
  const hash = createHash('sha256');
  for (const file of readdirSync(bundle).toSorted())
    hash.update(file).update(readFileSync(`${bundle}/${file}`));
  return hash.digest('hex').slice(0, 12);
}
