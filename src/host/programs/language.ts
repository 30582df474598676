/** Recognises what a program is written in, and explains what can run if Foretell cannot run it. */
import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { UsageError } from '../../kernel/thrown.js';
import { BUNDLE_SUFFIX } from './bundle.js';
import { MODULE_SUFFIX } from './wasi/load.js';

export type Language = 'javascript' | 'go' | 'wasm';

const RUNNABLE = `Foretell runs JavaScript, TypeScript, Go and WASI modules:
  Go    name the folder of the package main, or run GOOS=wasip1 GOARCH=wasm go build -o node.wasm
  Rust  cargo build --release --target wasm32-wasip1, without threads and tokio
  C     clang --target=wasm32-wasip1 -o node.wasm node.c, without threads`;

/** Executables of Linux, macOS and Windows. */
const NATIVE = ['\x7fELF', '\xcf\xfa\xed\xfe', '\xca\xfe\xba\xbe', 'MZ'];

export function languageOf(path: string): Language {
  if (/\.[cm]?[jt]sx?$/.test(path) || path.endsWith(BUNDLE_SUFFIX)) return 'javascript';
  if (path.endsWith('.go')) return 'go';
  if (statSync(path).isDirectory()) {
    const names = readdirSync(path);
    if (names.some((name) => name.endsWith('.go'))) return 'go';
    if (names.some((name) => /^(index\.|package\.json$)/.test(name))) return 'javascript';
    throw new UsageError(`this folder has no Go files. ${RUNNABLE}`);
  }
  const head = headOf(path);
  if (NATIVE.some((magic) => head.startsWith(magic)))
    throw new UsageError(`a native binary cannot run in simulated time. ${RUNNABLE}`);
  if (head.startsWith('\0asm') || path.endsWith('.wasm') || path.endsWith(MODULE_SUFFIX)) return 'wasm';
  if (/^#!.*\bnode\b/.test(head)) return 'javascript';
  throw new UsageError(`its language cannot run in simulated time. ${RUNNABLE}`);
}

function headOf(path: string): string {
  const head = Buffer.alloc(100);
  const fd = openSync(path, 'r');
  const length = readSync(fd, head);
  closeSync(fd);
  return head.toString('latin1', 0, length);
}
