/** Checks the histories in a checkout of Porcupine. The labels are the arguments of the calls in `porcupine_test.go`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, test } from 'vitest';
import { expectDocumentedVerdicts } from './checkout.js';
import { folderOf, locationOf } from './sources.mjs';

/** A line of Jepsen's log has the process, type, function and value of one event. */
const logToEdn = (log: string) =>
  log.replace(
    /^INFO\s+jepsen\.util - (\d+)\s+(\S+)\s+(\S+)\s+(.+)$/gm,
    '{:process $1 :type $2 :f $3 :value $4}',
  );

test("Porcupine's histories have the verdicts on the accuracy page", () => {
  const folder = folderOf('porcupine');
  const tests = readFileSync(locationOf('porcupine'), 'utf8');
  const scratch = mkdtempSync(join(tmpdir(), 'foretell-porcupine-'));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const etcd = [...tests.matchAll(/checkJepsen\(t, (\d+), (true|false)\)/g)].map(([, number, label]) => {
    const file = `test_data/jepsen/etcd_${number!.padStart(3, '0')}.log`;
    const converted = join(scratch, `${number}.edn`);
    writeFileSync(converted, logToEdn(readFileSync(join(folder, file), 'utf8')));
    // In Porcupine's model, a failed compare-and-set shows that the value was different.
    const options = ['--object', 'cas-register', '--failed', 'observed'];
    return { file, converted, options, isValid: label === 'true' };
  });
  // The calls whose last argument is `false` repeat some of these files without partitioning them by key.
  const kv = [...tests.matchAll(/checkKv\(t, "(.+)", (true|false), true\)/g)].map(([, name, label]) => ({
    file: `test_data/kv/${name}.txt`,
    options: ['--object', 'kv'],
    isValid: label === 'true',
  }));
  expectDocumentedVerdicts('Porcupine', folder, [...etcd, ...kv]);
});
