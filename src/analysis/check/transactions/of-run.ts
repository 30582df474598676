/** The transactions that the clients of a run sent to one node group. */
import type { Json, Operation } from '../../history/history.js';
import type { RunRecord } from '../../run-record.js';
import {
  type CheckedClients,
  type Evaluation,
  evaluation,
  nothingChecked,
  type OperationRef,
} from '../evaluation.js';
import { show } from './findings.js';

export interface TransactionEvidence {
  readonly scenario: { readonly clients: readonly CheckedClients[] };
  readonly record: Pick<RunRecord, 'clients'>;
}

export interface Sent {
  readonly client: string;
  readonly operation: Operation;
  readonly of: NonNullable<CheckedClients['transactions']>[string];
}

export const MALFORMED = 'a malformed response';

export type Steps = readonly (readonly [f: string, key: Json, value: Json])[];

/** The micro-operations of a transaction, with their results if it committed. */
export const stepsOf = ({ outcome, input, output }: Operation): Steps =>
  (outcome === 'ok' ? output : input) as Steps;

export const refOf = ({ client, operation }: Sent): OperationRef => ({ client, id: operation.id });

/** Calls `evaluate` with the transactions in invocation order, if any committed and all responses are well-formed. */
export function evaluateSent(
  target: string | undefined,
  { scenario, record }: TransactionEvidence,
  evaluate: (sent: readonly Sent[]) => Evaluation,
): Evaluation {
  const sent: Sent[] = [];
  for (const { name: client, operations } of record.clients) {
    const group = scenario.clients.find(({ name }) => name === client);
    if (group?.transactions === undefined || group.target !== target) continue;
    const kinds = new Map(Object.entries(group.transactions));
    for (const operation of operations) {
      const of = kinds.get(operation.f);
      if (of !== undefined) sent.push({ client, operation, of });
    }
  }
  sent.sort((a, b) => a.operation.start - b.operation.start);
  const committed = sent.filter(({ operation }) => operation.outcome === 'ok');
  if (committed.length === 0) return nothingChecked(`no transaction committed at ${target}`);
  const invalid = committed.find(({ operation }) => !isWellFormed(operation));
  return invalid === undefined
    ? evaluate(sent)
    : malformed(invalid, 'the same micro-operations in the same order, with a value for each read');
}

export function malformed(sent: Sent, expected: string): Evaluation {
  const { node, input, output } = sent.operation;
  const reason = `${node} responded to ${show(input)} with ${show(output)}; expected ${expected}`;
  return evaluation('fail', MALFORMED, 1, { reason, window: [refOf(sent)] });
}

function isWellFormed({ input, output }: Operation): boolean {
  const steps = input as Steps;
  if (!Array.isArray(output) || output.length !== steps.length) return false;
  return steps.every((op, i) => {
    const step = output[i];
    if (!Array.isArray(step) || step[0] !== op[0]) return false;
    if (op[0] === 'w' || op[0] === 'append') return step[1] === op[1] && step[2] === op[2];
    return step[1] === op[1] || Array.isArray(op[1]);
  });
}
