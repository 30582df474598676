/** A real `redis-server` and the model, behind one interface that exchanges raw RESP. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { accept } from '../../../../models/caching/redis/connection.js';
import { restore } from '../../../../models/caching/redis/replication.js';
import type { Ctx } from '../../../../models/caching/redis/types.js';
import { EPOCH_MS, MILLISECOND } from '../../../../src/model/index.js';
import type { Socket } from '../../../../src/model/program.js';

export const hasRedis70 = /v=7\.0\./.test(String(spawnSync('redis-server', ['--version']).stdout));

/** The first line of a reply, followed by its text or its items. */
export type Frame = readonly [line: string, ...rest: (string | Frame)[]];
export type Words = readonly string[];

const bytesOf = (words: Words) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

/** Returns `undefined` if the reply is incomplete. */
function frameAt(bytes: string, cursor = { at: 0 }): Frame | undefined {
  const end = bytes.indexOf('\r\n', cursor.at);
  if (end < 0) return undefined;
  const line = bytes.slice(cursor.at, end);
  const length = Number(line.slice(1));
  cursor.at = end + 2;
  if (/^[$=]\d/.test(line)) {
    cursor.at += length + 2;
    return cursor.at > bytes.length ? undefined : [line, bytes.slice(end + 2, cursor.at - 2)];
  }
  if (!/^[*~%]\d/.test(line)) return [line];
  const items = Array.from({ length: line[0] === '%' ? 2 * length : length }, () => frameAt(bytes, cursor));
  return items.includes(undefined) ? undefined : [line, ...(items as Frame[])];
}

export async function realRedis() {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-redis-'));
  const path = join(folder, 'socket');
  const child = spawn('redis-server', ['--port', '0', '--unixsocket', path, '--save', ''], { cwd: folder });
  await new Promise((resolve, reject) => {
    child.stdout.on('data', (text) => /ready to accept/i.test(String(text)) && resolve(undefined));
    child.on('exit', reject);
  });
  return {
    path,
    stop() {
      child.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    },
    connect() {
      const socket = connect(path).setEncoding('latin1');
      const send = async (words: Words): Promise<Frame> => {
        socket.write(bytesOf(words), 'latin1');
        let bytes = '';
        while (frameAt(bytes) === undefined) bytes += (await once(socket, 'data'))[0];
        return frameAt(bytes)!;
      };
      return { send, close: () => socket.destroy() };
    },
  };
}

/** One node of the model, outside a simulation. Sending throws if the model would end the run. */
export function modelledRedis(nowMs: () => number) {
  const nothing = () => undefined;
  const ctx = {
    self: 0,
    members: [0],
    params: { persistence: false },
    disk: { log: () => [] },
    after: nothing,
    persist: nothing,
    announcePrimary: nothing,
    wallClock: () => (nowMs() - EPOCH_MS) * MILLISECOND,
  } as unknown as Ctx;
  const state = restore(undefined, ctx);
  const giveUp = (what: string) => {
    throw new Error(what);
  };
  const host = {
    library: createRequire(import.meta.url),
    isLogging: false,
    log: nothing,
    giveUp,
    after: nothing,
    uncontrolled: nothing,
    reportErrors: nothing,
    deferred: (work: () => void) => work,
  };
  return () => {
    let output = '';
    const socket = { write: (bytes: string) => (output = bytes), close: nothing } as unknown as Socket;
    const events = accept(state, socket, ctx, host);
    /** Returns the reply to the latest command, or `undefined` while that is blocked. */
    return (words?: Words): Frame | undefined => {
      if (words !== undefined) {
        output = '';
        events.data(bytesOf(words));
      }
      return frameAt(output);
    };
  };
}
