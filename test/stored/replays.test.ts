/** Replay files of released versions still show their failures, and a pass under another version is not trusted. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Result } from '../../src/analysis/results/result.js';
import { version } from '../../src/host/files/version.js';
import { FORMATS, project, STORED, writerOf } from './formats.js';

/** For each file, the expectation that fails, and what its failure must say. */
const FAILURES: Record<string, readonly [string, RegExp]> = {
  'failover.yaml': ['linearizable(app)', /"read null".* served by db\/2/],
  'queue.yaml': ['at-most-once(orders)', /received twice/],
  'raft.yaml': ['linearizable(app)', /"read null".* served by db\/3/],
  'retries.yaml': ['recovers(users) within 5s', /0 % of the operations of users succeed/],
  'vr.yaml': ['invariant(db.agreement)', /db\/2 decided write.* but db\/3 had decided/],
};

const FILE = '0.4/replays/failover.yaml';
const FIX = ['failoverAfter: 1s', 'failoverAfter: 1min'] as const;

function replay({ foretell }: ReturnType<typeof project>, file: string) {
  const { status, stdout, stderr } = foretell('replay', file, '--json', '--no-report');
  return { status, stderr, result: JSON.parse(stdout) as Result };
}

describe.for(FORMATS)('format %s', (format) => {
  test('has each kind of replay file', () => {
    expect(readdirSync(join(STORED, format, 'replays'))).toEqual(Object.keys(FAILURES));
  });

  test.for(Object.entries(FAILURES))('%s shows its failure', ([name, [expectation, explanation]]) => {
    const { status, stderr, result } = replay(project(), `${format}/replays/${name}`);
    expect(status).toBe(1);
    expect(result.reasons).toMatchObject([
      {
        kind: 'expectation',
        expectation: { text: expectation, verdict: 'fail' },
        text: expect.stringMatching(explanation),
      },
    ]);
    expect(stderr.includes(`written by Foretell ${writerOf(format)}`)).toBe(writerOf(format) !== version());
    expect(stderr).not.toContain('warning');
    if (writerOf(format) === version()) expect(stderr).not.toContain('differs from the recorded one');
  });
});

describe('a replay file of another version', () => {
  test('is not blamed for a run that differs', () => {
    const { stderr } = replay(project(), FILE);
    expect(stderr).toContain(`written by Foretell 0.4.0, and this is ${version()}`);
    expect(stderr).toContain('it fails too, but its details may differ');
    expect(stderr).not.toContain('not deterministic');
  });

  test('is inconclusive if its failure does not recur', () => {
    const here = project();
    here.edit(FILE, ...FIX);
    const { status, stderr, result } = replay(here, FILE);
    expect(status).toBe(2);
    expect(result).toMatchObject({
      verdict: 'inconclusive',
      reasons: [{ kind: 'other version', version: '0.4.0' }],
    });
    expect(stderr).toContain('repeat the hunt');
    const { stdout } = here.foretell('replay', FILE, '--no-report');
    expect(stdout).toMatch(/^INCONCLUSIVE/);
    expect(stdout.replace(/\s+/g, ' ')).toContain('does not show that it is fixed');
  });

  test('passes in that case if this version wrote it', () => {
    const here = project();
    here.edit(FILE, ...FIX);
    here.edit(FILE, 'foretell 0.4.0', `foretell ${version()}`);
    const { status, stderr } = replay(here, FILE);
    expect(status).toBe(0);
    expect(stderr).toMatch(/^this run differs from the recorded one.* the file has changed/);
  });

  test('names its version before a trace', () => {
    const { status, stderr } = project().foretell('replay', FILE, '--trace');
    expect([status, stderr]).toEqual([0, expect.stringContaining('written by Foretell 0.4.0')]);
  });
});
