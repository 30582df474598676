/** A key-value store that keeps its state in one file, and replaces that file for each write. */
import { existsSync, readFileSync } from 'node:fs';
import { open, rename, writeFile } from 'node:fs/promises';

const FILE = '/data/state.json';
const { SYNC } = process.env;

let state: Record<string, unknown> = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
/** Writes run one after the other, because they share the temporary file. */
let saved = Promise.resolve();

async function sync(path: string) {
  const handle = await open(path);
  await handle.sync();
  await handle.close();
}

async function save(next: typeof state) {
  await writeFile(`${FILE}.tmp`, JSON.stringify(next));
  if (SYNC === 'file' || SYNC === 'both') await sync(`${FILE}.tmp`);
  await rename(`${FILE}.tmp`, FILE);
  if (SYNC === 'folder' || SYNC === 'both') await sync('/data');
  state = next;
}

export async function fetch(request: Request) {
  const key = new URL(request.url).pathname.slice(1);
  if (request.method === 'GET') return Response.json(state[key] ?? null);
  const value = await request.json();
  saved = saved.then(() => save({ ...state, [key]: value }));
  await saved;
  return Response.json(null);
}
