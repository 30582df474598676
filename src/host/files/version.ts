/** Data from this package's package.json. */
import { existsSync, readFileSync } from 'node:fs';

/** The possible paths of package.json, relative to the bundle, to the sources and to the compiled modules. */
const PLACES = ['../../package.json', '../../../package.json', '../../../../package.json'];

export const version = (): string => manifest().version;

/** The oldest supported version of Node: `26`. */
export const nodeNeeded = (): string => manifest().engines.node.replace(/^>=/, '');

interface Manifest {
  readonly version: string;
  readonly engines: { readonly node: string };
}

/** A file of this package, by its path from the package's root. */
export const inPackage = (path: string): URL =>
  new URL(
    path,
    PLACES.map((place) => new URL(place, import.meta.url)).find((each) => existsSync(each)),
  );

function manifest(): Manifest {
  return JSON.parse(readFileSync(inPackage('package.json'), 'utf8')) as Manifest;
}
