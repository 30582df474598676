/** Builds Go source for WASI, with the user's toolchain. */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../../kernel/thrown.js';

/** Go has the port `wasip1` since 1.21. */
const MINOR_MIN = 21;
const NEEDED = `Go 1.${MINOR_MIN} or later`;
const INSTALL = 'install it from https://go.dev/dl/, or name a .wasm file that was built elsewhere';

/** @param source the folder of a main package, or a single file */
export function buildGo(source: string): Buffer {
  const [cwd, target] = statSync(source).isDirectory() ? [source, '.'] : [dirname(source), basename(source)];
  const go = (args: readonly string[], env = {}) =>
    spawnSync('go', args, { cwd, encoding: 'utf8', env: { ...process.env, ...env } });
  using folder = mkdtempDisposableSync(join(tmpdir(), 'foretell-go-'));
  const output = join(folder.path, 'node.wasm');
  // The same source then gives the same module in any folder and at any commit.
  const flags = ['-trimpath', '-buildvcs=false', '-ldflags=-s -w'];
  const { error, status, stderr } = go(['build', ...flags, '-o', output, target], {
    GOOS: 'wasip1',
    GOARCH: 'wasm',
  });
  if (error !== undefined) throw new UsageError(`it needs ${NEEDED}, but go is not on the PATH; ${INSTALL}`);
  if (status === 0) return readFileSync(output);
  const [version, minor] = /go1\.(\d+)\S*/.exec(go(['version']).stdout) ?? [];
  if (Number(minor) < MINOR_MIN) throw new UsageError(`it needs ${NEEDED}, but go is ${version}; ${INSTALL}`);
  throw new UsageError(`go build failed for GOOS=wasip1 GOARCH=wasm:\n${stderr.trim()}`);
}
