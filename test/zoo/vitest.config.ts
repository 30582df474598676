/** Runs tests against a mutant. The environment variable `MUTANT` gives the file to patch and the text to replace. */
import { mergeConfig } from 'vitest/config';
import base from '../vitest.config.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const { file, find, replace } = JSON.parse(process.env.MUTANT ?? '{}') as Record<string, string>;

export default mergeConfig(base, {
  // The key of a cached module does not include `MUTANT`, so a run would get the sources of an earlier mutant.
  test: { fsModuleCache: false },
  plugins: [
    {
      name: 'mutant',
      enforce: 'pre',
      transform: (text: string, id: string) =>
        id === `${ROOT}${file}` ? text.replace(find!, () => replace!) : undefined,
    },
  ],
});
