/**
 * Loads the packages that only some features need, and checks their versions.
 *
 * package.json names them only under `peerDependenciesMeta`, which lets pnpm and Yarn link them. With `peerDependencies`, npm
 * refuses a project whose packages conflict with these or with their own peers, even if it never uses the feature.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';

interface Packages {
  readonly bullmq: typeof import('bullmq');
  readonly ioredis: typeof import('ioredis');
  readonly 'fast-check': typeof import('fast-check');
}

const FLEET = { feature: 'running on other machines', install: 'npm install' };
const FOR_TESTS = 'npm install --save-dev';

/** `oldest` is the oldest tested version. No version is refused for being new. `suggested` is the newest tested one. */
export const OPTIONAL_PACKAGES = {
  bullmq: { ...FLEET, oldest: '5.3.0', suggested: 6 },
  // BullMQ 6 needs this version.
  ioredis: { ...FLEET, oldest: '5.0.0', suggested: 6 },
  'fast-check': { feature: 'creating an arbitrary', install: FOR_TESTS, oldest: '3.0.0', suggested: 5 },
  vitest: { feature: 'foretell/testing', install: FOR_TESTS, oldest: '1.3.0', suggested: 5 },
} as const;

/** Loads a package with `require`, which is twice as fast as `import()` for CommonJS. Throws as {@link checkOptional} does. */
export function loadOptional<Name extends keyof Packages>(name: Name): Packages[Name] {
  checkOptional(name);
  return createRequire(import.meta.url)(name);
}

/**
 * Throws a `UsageError` if the package is missing or too old.
 *
 * @param from the module from which the package is resolved
 */
export function checkOptional(name: keyof typeof OPTIONAL_PACKAGES, from = import.meta.url): void {
  const { feature, install, oldest, suggested } = OPTIONAL_PACKAGES[name];
  const manifest = manifestOf(name, createRequire(from));
  const version: string | undefined = manifest && JSON.parse(readFileSync(manifest, 'utf8')).version;
  if (version !== undefined && version.localeCompare(oldest, 'en', { numeric: true }) >= 0) return;
  const found = version === undefined ? 'it is not installed' : `version ${version} is installed`;
  throw new UsageError(
    `${feature} needs ${name} ${oldest} or later, but ${found}\nhint: ${install} ${name}@${suggested}`,
  );
}

function manifestOf(name: string, { resolve }: NodeJS.Require): string | undefined {
  const path = `${name}/package.json`;
  try {
    return resolve(path);
  } catch {
    // The package is missing, or does not export this file.
    return resolve
      .paths(name)
      ?.map((folder) => join(folder, path))
      .find(existsSync);
  }
}
