/** txn-list-append and txn-rw-register, with all data in one value of lin-kv. */
import { flaw, serve, update } from './node.js';

function apply(data, txn) {
  const steps = txn.map(([f, key, value]) => {
    if (f === 'r') return [flaw === 'renames-reads' ? 'append' : f, key, data[key] ?? null];
    data[key] = f === 'w' ? value : [...(data[key] ?? []), value];
    return [f, key, value];
  });
  return [data, { txn: steps }];
}

serve({
  txn: ({ txn }) => (flaw === 'empty' ? apply({}, txn)[1] : update('data', {}, (data) => apply(data, txn))),
});
