/** Tests simple and joint quorums (Raft §5.2, §5.3, §6), against etcd's test cases. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { quorumReached, voteResult } from '../../../models/kit/raft/quorum.js';
import type { NodeId } from '../../../src/model/index.js';
import { locationOf } from './sources.mjs';

const CASES = locationOf('etcd-quorum');

interface Case {
  readonly command: string;
  readonly voters: readonly NodeId[];
  readonly outgoing: readonly NodeId[];
  readonly given: readonly string[];
  readonly expected: string;
  readonly text: string;
}

/** Parses blocks that consist of a command line, `----`, an explanation, and the expected result on the last line. */
function casesIn(file: string): readonly Case[] {
  const blocks = readFileSync(new URL(file, CASES), 'utf8').split(/\n\s*\n/);
  return blocks.flatMap((block): Case[] => {
    const lines = block.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'));
    const [text = ''] = lines;
    if (!/^(vote|committed)/.test(text)) return [];
    const list = (key: string) => {
      const inside = new RegExp(`\\b${key}=\\(([^)]*)\\)`).exec(text)?.[1];
      return inside === undefined ? [] : inside.split(',').map((part) => part.trim());
    };
    const voters = list('cfg').map(Number);
    const outgoing = list('cfgj').map(Number);
    const given = [...list('votes'), ...list('idx')];
    return [
      {
        command: text.split(' ')[0]!,
        voters,
        outgoing,
        given,
        expected: lines[lines.length - 1]!.trim(),
        text,
      },
    ];
  });
}

/** Maps each voter to its vote or index. The file lists the voters of `cfg` first, then the other voters of `cfgj`. */
function byVoter({ voters, outgoing, given }: Case): ReadonlyMap<NodeId, string> {
  const order = [...new Set([...voters, ...outgoing])];
  return new Map(order.map((voter, i) => [voter, given[i] ?? '_']));
}

const VOTES = { won: 'VoteWon', lost: 'VoteLost', pending: 'VotePending' } as const;

function resultOf(one: Case): string {
  const inputs = byVoter(one);
  const config = { voters: one.voters, outgoing: one.outgoing };
  if (one.command === 'vote') {
    const votes = new Map<NodeId, boolean>();
    for (const [voter, vote] of inputs) if (vote !== '_') votes.set(voter, vote === 'y');
    return VOTES[voteResult(config, votes)];
  }
  const reached = quorumReached(config, inputs, (source, voter) =>
    Number(source.get(voter)?.replace('_', '0')),
  );
  return reached === Infinity ? '∞' : String(reached);
}

for (const file of ['majority_commit.txt', 'joint_commit.txt', 'majority_vote.txt', 'joint_vote.txt']) {
  test(`${file}: every case gives the published result`, () => {
    const cases = casesIn(file);
    expect(cases.length).toBeGreaterThan(8);
    for (const one of cases) {
      const expected = one.expected.includes('∞') ? '∞' : one.expected;
      expect(`${one.text} => ${resultOf(one)}`).toBe(`${one.text} => ${expected}`);
    }
  });
}
