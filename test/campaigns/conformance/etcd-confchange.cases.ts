/**
 * Membership changes against published cases (etcd-io/raft, confchange), as far as they map to ours.
 *
 * The model always uses joint consensus, so a change corresponds to `enter-joint`, followed automatically by
 * `leave-joint`. The model has no equivalent for permanent learners, single-voter changes without a joint
 * configuration, or an `enter-joint` that changes nothing, so those cases are left out.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createCluster } from '../../models/consensus/cluster.js';
import { locationOf } from './sources.mjs';

const CASES = locationOf('etcd-confchange');

interface Case {
  readonly command: string;
  readonly operations: readonly string[];
  readonly expected: string;
}

const casesIn = (file: string): readonly Case[] =>
  readFileSync(new URL(file, CASES), 'utf8')
    .split(/\n\s*\n/)
    .flatMap((block): Case[] => {
      const lines = block.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'));
      const rule = lines.indexOf('----');
      if (rule < 1) return [];
      const operations = lines.slice(1, rule).join(' ').split(' ');
      return [{ command: lines[0]!.split(' ')[0]!, operations, expected: lines[rule + 1]! }];
    });

const FILES = ['joint_autoleave.txt', 'joint_idempotency.txt', 'joint_safety.txt', 'joint_learners_next.txt'];

const numbers = (list: string) => list.split(' ').map((n) => Number(n) - 1);

test('entering and leaving a joint configuration matches the etcd test cases', () => {
  let mapped = 0;
  for (const { command, operations, expected } of FILES.flatMap(casesIn)) {
    const joint = /^voters=\(([\d ]+)\)&&\(1\)( autoleave)?$/.exec(expected);
    if (command !== 'enter-joint' || joint === null || !operations.some((o) => /^v/.test(o))) continue;
    const voters = numbers(joint[1]!);
    const c = createCluster(Math.max(...voters) + 1, { initialMembers: 1 });
    c.elect(0);
    const change = c.submit(0, 'change-membership', null, voters);
    c.deliver(); // without syncs nothing is committed: the configuration stays joint
    expect(c.state(0).configs.at(-1)?.config).toEqual({ voters, outgoing: [0] });
    const again = c.submit(0, 'change-membership', null, [0]);
    expect(c.reply(again)?.status).toBe('fail'); // published as "config is already joint"
    c.settle();
    expect(c.state(0).configs.at(-1)?.config).toEqual({ voters, outgoing: [] }); // leave-joint
    expect(c.reply(change)?.status).toBe('ok');
    expect(c.violations).toEqual([]);
    mapped += 1;
  }
  expect(mapped).toBeGreaterThan(0);
});

test('a change that removes every voter is refused, as published', () => {
  const removed = casesIn('simple_safety.txt').filter(({ expected }) => expected === 'removed all voters');
  expect(removed.length).toBeGreaterThan(0);
  const c = createCluster(2);
  c.elect(0);
  expect(c.reply(c.submit(0, 'change-membership', null, []))?.status).toBe('fail');
});
