/**
 * Runs cases within a time budget, the one that has waited longest first.
 *
 * A journal records each case as soon as it ends, so the next call continues where this one stopped.
 */
import { spawn } from 'node:child_process';
import { appendFileSync, closeSync, existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} Case
 * @property {string} id a path, whose parts are the topics of the case
 * @property {readonly string[]} command the arguments of `env`, so it may begin with variables
 * @property {readonly string[]} [setup] command lines that must have run once before
 *
 * @typedef {object} Entry
 * @property {string} id
 * @property {'passed' | 'failed' | 'stopped'} outcome a case is stopped by the end of the budget or by an interrupt
 * @property {number} endedAtMs
 * @property {number} tookMs
 * @property {string} revision
 *
 * @typedef {Case & { last?: Entry, needsMs: number }} Waiting `last` is the latest run that was not stopped
 */

/** A case that takes longer has hung, or must be divided into parts. */
const CASE_MS_MAX = 2 * 3_600_000;
/** The time that a stopped case has to end its servers. */
const GRACE_MS = 5000;

const journalIn = (folder) => join(folder, 'journal.jsonl');

export const logOf = (folder, id) => join(folder, `${id.replace(/[^\w.-]+/g, '_')}.log`);

/** A topic is one part of an id, or several successive ones. */
export const hasTopic = ({ id }, topic) => `/${id}/`.includes(`/${topic}/`);

/**
 * Sorts cases by the time of their last result. Those that have none come first, in the given order.
 *
 * @param {readonly Case[]} cases
 * @returns {Waiting[]}
 */
export function queueOf(cases, folder) {
  const queue = new Map(cases.map((each) => [each.id, { ...each, needsMs: 0 }]));
  const journal = existsSync(journalIn(folder)) ? readFileSync(journalIn(folder), 'utf8') : '';
  // A line is incomplete if its process was killed while writing it.
  for (const line of journal.match(/^\{.*\}$/gm) ?? []) {
    const entry = JSON.parse(line);
    const waiting = queue.get(entry.id);
    if (waiting === undefined) continue;
    // A stopped case needs more than it had. Doubling keeps it from using up one budget after another.
    if (entry.outcome === 'stopped') waiting.needsMs = Math.max(waiting.needsMs, 2 * entry.tookMs);
    else Object.assign(waiting, { last: entry, needsMs: entry.tookMs });
  }
  return [...queue.values()].sort((a, b) => (a.last?.endedAtMs ?? 0) - (b.last?.endedAtMs ?? 0));
}

/**
 * Runs each case at most once. A case that is known to need more than the rest of the budget keeps its place for the next
 * call. Returns the entries that were added to the journal.
 *
 * @param {readonly Waiting[]} queue
 * @param {object} options
 * @param {string} options.folder for the journal and the logs
 * @param {number} options.budgetMs
 * @param {number} options.jobs the number of concurrent cases
 * @param {string} options.revision names the code under test
 * @param {AbortSignal} [options.signal] ends the budget at once
 * @param {(entry: Entry) => void} [options.onEnd]
 * @returns {Promise<Entry[]>}
 */
export async function runCases(queue, { folder, budgetMs, jobs, revision, signal, onEnd }) {
  mkdirSync(folder, { recursive: true });
  const deadline = Date.now() + budgetMs;
  const waiting = queue.values();
  const entries = [];
  const work = async () => {
    for (const { id, command, needsMs } of waiting) {
      const beganAtMs = Date.now();
      const leftMs = deadline - beganAtMs;
      if (signal?.aborted || needsMs >= leftMs) continue;
      const outcome = await execute(command, logOf(folder, id), leftMs, signal);
      const entry = { id, outcome, endedAtMs: Date.now(), tookMs: Date.now() - beganAtMs, revision };
      appendFileSync(journalIn(folder), `\n${JSON.stringify(entry)}`);
      entries.push(entry);
      onEnd?.(entry);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  return entries;
}

/** The command gets a process group of its own, so that its workers and servers end with it. */
function execute(command, log, leftMs, signal) {
  const output = openSync(log, 'w');
  const child = spawn('env', ['NO_COLOR=1', ...command], {
    stdio: ['ignore', output, output],
    detached: true,
  });
  closeSync(output);
  const kill = (name) => {
    try {
      process.kill(-child.pid, name);
    } catch {
      // the group has ended
    }
  };
  let imposed;
  const end = (outcome) => {
    imposed ??= outcome;
    kill('SIGTERM');
    timers.push(setTimeout(kill, GRACE_MS, 'SIGKILL'));
  };
  const timers = [
    setTimeout(end, Math.min(leftMs, CASE_MS_MAX), leftMs < CASE_MS_MAX ? 'stopped' : 'failed'),
  ];
  const stop = () => end('stopped');
  signal?.addEventListener('abort', stop);
  return new Promise((resolve) => {
    child.on('exit', (code) => {
      timers.forEach(clearTimeout);
      signal?.removeEventListener('abort', stop);
      kill('SIGKILL');
      resolve(imposed ?? (code === 0 ? 'passed' : 'failed'));
    });
  });
}
