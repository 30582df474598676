/** The token in a response is sent with the next request of the same session, and of no other session. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import type { AnyModel } from '../../../src/model/index.js';
import { defineModel } from '../../../src/model/index.js';
import { clientGroup, MS, nodeGroup, S, scenario } from '../../support/scenario.js';

interface ReceivedRequest {
  readonly session: number;
  readonly sequence: number;
  readonly token: unknown;
}

/** Responds to each request with a token that identifies it. Every fifth request gets no response. */
function tokens(received: ReceivedRequest[], issuesTokens: boolean): AnyModel {
  return defineModel({
    name: 'test/tokens',
    about: 'Hands out tokens.',
    source: 'none',
    leavesOut: 'everything',
    params: {},
    init: () => ({ count: 0 }),
    on: {
      request(state, request, ctx) {
        const { session, sequence } = request;
        received.push({ session, sequence, token: ctx.token(request) });
        state.count += 1;
        if (state.count % 5 === 0) return;
        if (issuesTokens) ctx.ok(request, null, [session, sequence]);
        else ctx.ok(request, null);
      },
    },
  }) as AnyModel;
}

function runWith(issuesTokens: boolean): readonly ReceivedRequest[] {
  const received: ReceivedRequest[] = [];
  const model = tokens(received, issuesTokens);
  const client = clientGroup({
    name: 'app',
    target: 'db',
    count: 3,
    arrivals: { kind: 'poisson', rate: 500 },
    timeout: 20 * MS,
  });
  const nodes = [nodeGroup({ name: 'db', model: model.name })];
  simulate(scenario({ duration: S, nodes, clients: [client] }), new Map([[model.name, model]]), {
    seed: '1',
  });
  return received;
}

test('each request carries the token of the last response in its session', () => {
  const received = runWith(true);
  const later = received.filter(({ sequence }) => sequence > 1);
  expect(later.length).toBeGreaterThan(100);
  for (const { session, sequence, token } of later) expect(token).toEqual([session, sequence - 1]);
});

test('the first request of a session carries no token, even after a session that got no response', () => {
  const first = runWith(true).filter(({ sequence }) => sequence === 1);
  expect(first.length).toBeGreaterThan(50);
  expect(first.filter(({ token }) => token !== undefined)).toEqual([]);
});

test('requests carry no token if the server issues none', () => {
  const received = runWith(false);
  expect(received.length).toBeGreaterThan(300);
  expect(received.filter((each) => 'token' in each && each.token !== undefined)).toEqual([]);
});
