/** Passes a program's changes of files to the disk of its machine, and logs them. */
import { isUtf8 } from 'node:buffer';
import type { FileChange, Machine } from '../../model/program.js';
import { quoting, textOf } from './http/wire.js';
import type { HostDisk } from './runtime/host.js';

/** @param fire runs the callback with this id */
export function diskOf(machine: Machine, fire: (id: number) => void): HostDisk {
  return {
    changes: () => machine.fileChanges(),
    add(change) {
      machine.changeFile(change);
      if (machine.isLogging) machine.log({ ...described(change), level: 'normal' });
    },
    sync(file, path, id) {
      const done = () => {
        machine.log({ text: `has synced ${path}`, level: 'normal' });
        if (id !== undefined) fire(id);
      };
      machine.syncFile(file, id === undefined, done);
    },
  };
}

function described(change: FileChange): ReturnType<typeof quoting> {
  const { path } = change;
  switch (change.kind) {
    case 'write': {
      const { bytes } = change;
      const isText = isUtf8(Buffer.from(bytes, 'latin1')) && !/[^\P{Cc}\s]/u.test(textOf(bytes));
      return quoting('writes', isText ? textOf(bytes) : `${bytes.length} bytes`, `to ${path}`);
    }
    case 'truncation':
      return { text: `truncates ${path} to ${change.size} bytes` };
    case 'rename':
      return { text: `renames ${path} to ${change.to}` };
    case 'creation':
      return { text: `creates ${path}` };
    case 'removal':
      return { text: `removes ${path}` };
    case 'attributes':
      return { text: `sets attributes of ${path}` };
  }
}
