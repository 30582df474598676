/** Rewrites the paths in a value of another file, so that they are relative to the file that was opened. */
import { childOf, type Node, type Scalar } from '../../language/document.js';
import { VARS } from './variables.js';

/** Converts a path that the file at `offset` states. Returns `undefined` if it needs no change. */
export type Rebase = (path: string, offset: number) => string | undefined;

const RELATIVE = /^\.\.?(\/|$)/;
const OF_MODULES = ['model', 'object', 'code', 'driver', 'plugins'];
/** These keys hold prose, or text that only a program reads. */
const OF_TEXT = /^(name|question|unknown\.reason)$|\b(nodes|clients)\.[^.]+\.(env\b|files\.)/;
/** The files that a parameter can name: see `orFile` and `textOrFile` in `model/structured.ts`. */
const OF_PARAMETER = /^\S+\.(sql|ya?ml|json)$/;
const OF_DATA = ['empirical', 'trace'];
/** The first argument of a call, or its argument `file`, with the name of the call if it is the first. */
const ARGUMENT =
  /(?:(?<![\w-])([\w-]+)\s*\(\s*(?!\w+\s*=)|\bfile\s*=\s*)(?:"([^"]*)"|'([^']*)'|((?:\$\{[\w-]+\}|[^\s()[\],=:<>"'{}])+)(?=\s*[,)]))/g;

export function withRebasedPaths(root: Node, rebase: Rebase): Node {
  const vars = childOf(root, VARS);
  /** A path that begins with a variable such as `./data` is relative to the file that states the variable. */
  const startsElsewhere = (path: string) => {
    const value = childOf(vars, /^\$\{([\w-]+)\}/.exec(path)?.[1] ?? '');
    return value?.kind === 'scalar' && /^\.{0,2}\//.test(value.text);
  };

  function inScalar(node: Scalar, keys: string): Scalar {
    if (typeof node.value !== 'string') return node;
    const moved = (path: string) => (startsElsewhere(path) ? undefined : rebase(path, node.offset));
    const text = isPath(node.text, keys)
      ? (moved(node.text) ?? node.text)
      : node.text.replace(
          ARGUMENT,
          (all: string, call: string | undefined, ...forms: (string | undefined)[]) => {
            const [double, single, word] = forms;
            const path = double ?? single ?? word!;
            const isFile = call === undefined || OF_DATA.includes(call) || RELATIVE.test(path);
            const changed = isFile ? moved(path) : undefined;
            const before = all.slice(0, all.length - path.length - (word === undefined ? 2 : 0));
            return changed === undefined ? all : `${before}"${changed}"`;
          },
        );
    return text === node.text
      ? node
      : { kind: 'scalar', value: text, text, offset: node.offset, exact: false };
  }

  function walk(node: Node, keys: string): Node {
    if (OF_TEXT.test(keys)) return node;
    if (node.kind === 'scalar') return inScalar(node, keys);
    if (node.kind === 'list') return { ...node, items: node.items.map((item) => walk(item, keys)) };
    const below = (key: string) => (keys === '' ? key : `${keys}.${key}`);
    return {
      ...node,
      entries: node.entries.map((each) => ({ ...each, value: walk(each.value, below(each.key)) })),
    };
  }

  return walk(root, '');
}

/** Whether a whole value is a path. `keys` leads to the value, and may pass through `sweep`. */
function isPath(text: string, keys: string): boolean {
  const steps = keys.split('.');
  if (steps.at(-1) === 'files' && steps.at(-3) === 'nodes') return true;
  if (OF_MODULES.includes(steps.at(-1)!) || steps.at(-2) === VARS) return RELATIVE.test(text);
  return steps.includes('params') && OF_PARAMETER.test(text) && !/[()]|:\/\//.test(text);
}

/** Joins paths with `/` between their parts, and resolves `.` and `..`. */
export function joinedPath(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of `${folder}/${path}`.split(/[\\/]/)) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return `${folder.startsWith('/') ? '/' : ''}${parts.join('/')}`;
}

export const folderOf = (path: string): string => path.replace(/[^\\/]*$/, '');

export const isAbsolute = (path: string): boolean => /^([\\/]|[A-Za-z][\w+.-]*:)/.test(path);
