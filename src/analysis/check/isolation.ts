/** Checks the transactions of a run against an isolation level, or for one specific anomaly. */
import { formatCount } from '../format.js';
import { type MicroOp, plainReads, type Transaction } from '../history/transaction.js';
import { type Evaluation, evaluation, nothingChecked } from './evaluation.js';
import { show } from './transactions/findings.js';
import { checkByLevels } from './transactions/implied.js';
import type { IsolationLevel } from './transactions/levels.js';
import {
  evaluateSent,
  malformed,
  refOf,
  type Sent,
  stepsOf,
  type TransactionEvidence,
} from './transactions/of-run.js';
import { withSettledReads } from './transactions/settled.js';
import type { Anomaly, TransactionOptions } from './transactions.js';

/** Maximum number of transactions that an explanation lists. */
const LISTED_MAX = 6;

export const evaluateLevel = (
  level: IsolationLevel,
  client: string,
  evidence: TransactionEvidence,
): Evaluation => evaluate(client, evidence, { levels: [level] });

/**
 * Fails if the anomaly, or a special case of it, occurs. The check assumes that a transaction's write of a key is ordered
 * after the version that the transaction read.
 */
export const evaluateAbsence = (
  anomaly: string,
  client: string,
  evidence: TransactionEvidence,
): Evaluation =>
  anomaly === 'write-skew'
    ? evaluate(client, evidence, { anomalies: ['G2-item'], assume: ['wfr-keys'] }, isWriteSkew)
    : evaluate(client, evidence, { anomalies: [anomaly], assume: ['wfr-keys'] });

const isWriteSkew = ({ type, cycle = [] }: Anomaly): boolean =>
  type === 'G2-item' && new Set(cycle.filter(({ kind }) => kind === 'rw').map(({ key }) => key)).size > 1;

function evaluate(
  client: string,
  evidence: TransactionEvidence,
  options: Omit<TransactionOptions, 'model'>,
  counts: (anomaly: Anomaly) => boolean = () => true,
): Evaluation {
  const target = evidence.scenario.clients.find(({ name }) => name === client)?.target;
  return evaluateSent(target, evidence, (sent) => {
    // Adya's repeatable read and the anomalies named `-item` ignore predicates.
    const onItems =
      options.levels?.[0] === 'repeatable-read' || options.anomalies?.[0]?.includes('-item') === true;
    const transactions = sent.map((each, id) => transactionOf(each, id, onItems));
    const lists = transactions.some(({ steps }) => steps.some((step) => step[0] === 'append'));
    const invalid = lists ? transactions.find(({ steps }) => steps.some(readsNoList)) : undefined;
    if (invalid !== undefined) return malformed(sent[invalid.id]!, 'a list or null as the value of a read');
    const mayBeDirty =
      options.levels?.[0]?.endsWith('read-uncommitted') ?? options.anomalies?.[0]?.startsWith('G0');
    const trusted = lists && mayBeDirty ? withSettledReads(transactions) : transactions;
    const model = lists ? 'list-append' : 'rw-register';
    const { verdict, reason, types, anomalies, witness, checked } = checkByLevels(trusted, {
      ...options,
      model,
      initial: null,
    });
    const seen = formatCount(checked, 'transaction');
    if (verdict === 'inconclusive')
      return types.includes('empty-transaction-graph')
        ? nothingChecked('no transaction depends on another')
        : evaluation('inconclusive', seen, checked, { opensWith: 'checked', reason });
    const found = [...(witness ? [witness] : []), ...anomalies.filter(({ type }) => types.includes(type))]
      .filter(counts)
      .map((each) => (onItems ? each : namedByPredicates(each, sent)));
    const [first] = found;
    if (first === undefined) return evaluation('pass', seen, checked, { opensWith: 'checked' });
    const involved = [...first.transactions, ...(first.readers ?? [])].map((id) => sent[id]!);
    const names = [...new Set(found.map(({ type }) => type))].join(', ');
    return evaluation('fail', `${names} among ${seen}`, checked, {
      reason: explain(first, involved),
      window: involved.map(refOf),
    });
  });
}

/** Reports a cycle as G2 instead of G2-item if it passes through a row that a scan missed (a phantom). */
function namedByPredicates(anomaly: Anomaly, sent: readonly Sent[]): Anomaly {
  const isPhantom = anomaly.cycle?.some(
    ({ kind, from, key }) =>
      kind === 'rw' && stepsOf(sent[from]!.operation).some((step) => step[0] === 'scan' && step[1] === key),
  );
  return isPhantom ? { ...anomaly, type: anomaly.type.replace('-item', '') } : anomaly;
}

const readsNoList = (step: MicroOp): boolean => step[0] === 'r' && step[2] != null && !Array.isArray(step[2]);

function transactionOf({ operation }: Sent, id: number, onItems: boolean): Transaction {
  const { process, client, outcome, start, end } = operation;
  return {
    id,
    process,
    client,
    outcome,
    start,
    end,
    index: start,
    steps: plainReads(
      onItems ? stepsOf(operation).filter(([f]) => f !== 'scan') : stepsOf(operation),
    ) as readonly MicroOp[],
  };
}

function explain({ type, cycle, explanation }: Anomaly, involved: readonly Sent[]): string {
  const listed = involved.slice(0, LISTED_MAX).map(({ client, operation }, i) => {
    const steps = stepsOf(operation).map(([f, key, value]) => `${f}(${key}, ${show(value)})`);
    return ` T${i + 1} (${client}#${operation.process}, ${operation.outcome}): ${steps.join(' ')}.`;
  });
  const text = `${type}${cycle === undefined ? ' in T1' : ''}: ${explanation}.${listed.join('')}`;
  return text.replace(/\bT(\d+)\b/g, (name, number) => nameInScript(involved, number - 1) ?? name);
}

/**
 * Names a transaction after its connection, adding a prime (′) for each earlier transaction on that connection. Script
 * lines without a connection are named `T0`.
 */
function nameInScript(involved: readonly Sent[], place: number): string | undefined {
  const own = involved[place]?.operation;
  if (own === undefined || involved.some(({ operation }) => operation.connection === undefined))
    return undefined;
  const earlier = involved.filter(
    ({ operation }) => operation.connection === own.connection && operation.start < own.start,
  );
  return (own.connection || 'T0') + '′'.repeat(earlier.length);
}
