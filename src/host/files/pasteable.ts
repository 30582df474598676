/** Prefixes the commands in messages with `npx` if Foretell is installed locally, so that users can paste them. */
import process from 'node:process';

const INSTALLED = /[\\/]node_modules[\\/](?:\.bin[\\/])?foretell\b/;

const needsNpx = [process.argv[1] ?? '', import.meta.url].some((path) => INSTALLED.test(path));

/** Adds `npx` to commands at the end of a line, as in `Reproduce: foretell run …`. */
export const pasteable = (text: string): string =>
  needsNpx ? text.replace(/(: |^ *\$ )(?=foretell [a-z])/gm, '$1npx ') : text;
