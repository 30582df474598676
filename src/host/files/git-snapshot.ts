/**
 * Copies the files of a commit to a temporary folder. A scenario may name any file of its repository, and so may the
 * imports of its code. The repository, its index and its working tree are only read.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempDisposableSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';
import { isFolder } from './scenario-folder.js';

export interface Snapshot extends Disposable {
  /** The abbreviated hash of the commit. */
  readonly commit: string;
  /** The files that differ in the working tree, from the top of the repository. Files that git does not track are left out. */
  readonly changed: readonly string[];
  /** The place of a path of the working tree in the copy. Throws {@link UsageError} for a path outside the repository. */
  pathOf(path: string): string;
  /** Writes the paths of the copy in a message as git does, such as `main:designs/shop.yaml`. */
  withoutFolder(message: string): string;
}

const OUTPUT_BYTES_MAX = 64 * 2 ** 20;

/** Copies the last commit that `ref` and `HEAD` have in common, in the repository of the path `near`. */
export function snapshotOf(ref: string, near: string): Snapshot {
  const existing = nearestExisting(resolve(near));
  const top = realpathSync.native(
    git(
      isFolder(existing) ? existing : dirname(existing),
      ['rev-parse', '--show-toplevel'],
      (reason) => `${near}: --against needs a file in a git repository; git says: ${reason}`,
    ),
  );
  const named = git(
    top,
    ['rev-parse', '--verify', '--end-of-options', `${ref}^{commit}`],
    () =>
      `--against ${ref}: git knows no such branch, tag or commit; in CI, fetch it and name it with its remote, as in origin/main`,
  );
  const base = git(
    top,
    ['merge-base', named, 'HEAD'],
    () =>
      `--against ${ref}: it has no commit in common with HEAD; in a shallow clone, run git fetch --unshallow, or set fetch-depth: 0 in actions/checkout`,
  );
  using stack = new DisposableStack();
  const folder = realpathSync.native(stack.use(mkdtempDisposableSync(join(tmpdir(), 'foretell-base-'))).path);
  const tree = join(folder, 'tree');
  mkdirSync(tree);
  const withOwnIndex = (...args: string[]) =>
    git(top, args, (reason) => `--against ${ref}: its files cannot be read; git says: ${reason}`, {
      GIT_INDEX_FILE: join(folder, 'index'),
    });
  withOwnIndex('-c', 'core.splitIndex=false', 'read-tree', base);
  withOwnIndex('checkout-index', '--all', `--prefix=${tree}${sep}`);
  // The installed packages are not in git, so both sides use those of the working tree.
  for (const manifest of withOwnIndex('ls-files', '-z', '--', ':(glob)**/package.json').split('\0')) {
    const packages = join(dirname(manifest), 'node_modules');
    if (existsSync(join(top, packages)) && !existsSync(join(tree, packages)))
      symlinkSync(join(top, packages), join(tree, packages), 'junction');
  }
  const commit = withOwnIndex('rev-parse', '--short', base);
  const changed = git(top, ['--no-optional-locks', 'diff', '--name-only', '-z', base, '--'], String)
    .split('\0')
    .slice(0, -1);
  const kept = stack.move();
  return {
    commit,
    changed,
    pathOf(path) {
      const inner = relative(top, realPathOf(resolve(path)));
      if (inner.split(sep)[0] === '..' || resolve(inner) === inner)
        throw new UsageError(`${path}: --against needs all files in one git repository, which is ${top}`);
      return join(tree, inner);
    },
    withoutFolder: (message) => message.replaceAll(`${tree}${sep}`, () => `${ref}:`),
    [Symbol.dispose]: () => kept.dispose(),
  };
}

/** Returns what git prints. Throws {@link UsageError} with the message for its reason. */
function git(cwd: string, args: readonly string[], message: (reason: string) => string, env = {}): string {
  try {
    const options = {
      cwd,
      env: { ...process.env, ...env },
      stdio: 'pipe',
      maxBuffer: OUTPUT_BYTES_MAX,
    } as const;
    return execFileSync('git', args, options)
      .toString()
      .replace(/\r?\n$/, '');
  } catch (error) {
    const { code, stderr } = error as { readonly code?: string; readonly stderr?: Buffer };
    if (code === 'ENOENT') throw new UsageError('--against needs the program git, which is not installed');
    throw new UsageError(message(String(stderr ?? error).trim()));
  }
}

const nearestExisting = (path: string): string =>
  existsSync(path) || dirname(path) === path ? path : nearestExisting(dirname(path));

/** Resolves the links among the folders of a path. The file itself may be a link in git, or may have been deleted. */
function realPathOf(path: string): string {
  if (isFolder(path) || dirname(path) === path) return realpathSync.native(path);
  return join(realPathOf(dirname(path)), basename(path));
}
