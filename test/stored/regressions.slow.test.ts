/** Replay files of released versions work as past failures of a hunt. */
import { cpSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { project } from './formats.js';

const FILE = '0.4/replays/failover.yaml';
const FIX = ['failoverAfter: 1s', 'failoverAfter: 1min'] as const;

describe('a regression of another version', () => {
  function hunt(here: ReturnType<typeof project>) {
    cpSync(here.at(FILE), here.at('regressions/past.yaml'));
    const { status, stdout } = here.foretell(
      ...'hunt failover.yaml --as-is --runs 1 --no-report --no-advice'.split(' '),
    );
    const { regressions } = JSON.parse(here.read('out/failover/latest/result.json'));
    return { status, regressions, text: stdout.replace(/\s+/g, ' ') };
  }

  test('fails the hunt if it recurs', () => {
    const { status, regressions } = hunt(project());
    expect(status).toBe(1);
    expect(regressions).toMatchObject([{ verdict: 'fail', recordedBy: '0.4.0' }]);
  });

  test('passes only if the cases near it pass too', () => {
    const here = project();
    here.edit(FILE, ...FIX);
    const { status, regressions, text } = hunt(here);
    expect(status).toBe(0);
    expect(regressions).toMatchObject([{ verdict: 'pass', recordedBy: '0.4.0' }]);
    expect(text).toMatch(/This includes \d+ nearby cases/);
  });
});
