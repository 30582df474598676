/** A call survives a partition if a retransmission gets through before its timeout (RFC 6298, §5). */
import { expect, test } from 'vitest';
import { SECOND } from '../../../src/kernel/time.js';
import { evaluated } from '../../support/evaluated.js';

const ONE_CALL = `duration: 20s
nodes:
  api: { model: service, params: { operations: [wait 500ms] } }
clients:
  users: { target: api, arrivals: "trace([2s])", timeout: 10s }
expect: [max(users) < 1min]
`;
const cut = (at: string, length: string) => `{ at: ${at}, for: ${length}, partition: "split(api, users)" }`;
const IN_TIME = `[${cut('1s', '3s')}]`;

test.each([
  ['a request is sent again after 1 s', { faults: `[${cut('1s', '1.5s')}]` }, 1.5],
  ['the pause doubles', { faults: IN_TIME }, 3.5],
  ['a response is sent again', { faults: `[${cut('2.2s', '5s')}]` }, 7.5],
  ['a handshake is sent again', { faults: IN_TIME, 'clients.users.connection': 'tcp' }, 3.5],
])('%s', (_, settings, latency_s) => {
  const { verdicts, evaluations } = evaluated(ONE_CALL, settings);
  expect(verdicts).toEqual(['pass']);
  expect(evaluations[0]!.value! / SECOND).toBeCloseTo(latency_s, 1);
});

test.each([
  ['the caller has given up', { faults: IN_TIME, 'clients.users.timeout': '2.5s' }],
  ['the sender has restarted', { faults: `[${cut('2.2s', '1s')}, { at: 2.7s, for: 100ms, crash: api }]` }],
  ['a fault drops only this message', { faults: '[{ at: 1s, drop-next: api }]' }],
])('nothing is sent again if %s', (_, settings) => {
  expect(evaluated(ONE_CALL, settings).verdicts).toEqual(['fail']);
});
