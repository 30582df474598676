/**
 * Error types for user mistakes, and helpers that find the line of a model at which an error was thrown.
 *
 * Paths are shortened to file names, so that results are the same on every machine.
 */

/** An error in a command or file. Printed without a stack trace, with exit code 64. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** An error in a user's model that shows only when it is used. Printed without a stack trace. */
export class ModelMistake extends Error {
  override readonly name = 'ModelMistake';
}

export interface Place {
  /** The file name and line, such as `lock.js:12`. */
  readonly text: string;
  /** Whether the place is in a user's model rather than a built-in model. */
  readonly isUsers: boolean;
}

/** Matches `at request (file:///x/lock.js:12:5)` and `at /x/lock.ts:12:5`; a query may follow the name. */
const FRAME = /\(?((?:file:\/\/)?(?:\/|[A-Za-z]:\\)[^()]*?([^/\\()]+\.[cm]?[jt]s))(?:\?[^:]*)?:(\d+):\d+\)?$/;

interface Frame {
  readonly path: string;
  readonly text: string;
}

/** The folder that contains `src/` and `models/`, in the sources, the build output or the bundle. */
const PACKAGE = framesOf(new Error('here'))[0]?.path.replace(/(src[\\/]kernel[\\/])?[^\\/]*$/, '') ?? '';

/**
 * Matches paths, relative to the package folder, that are not models. This includes the bundle's files, which lie
 * directly in that folder.
 */
const NO_MODEL = /^src[\\/]|^[^\\/]+$|(^|[\\/])node_modules[\\/]/;

/** Describes an error with its stack in the user's models: `RangeError: too long at lock.js:12, called from lock.js:40`. */
export function describeThrown(error: unknown): string {
  const what = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const [place, ...callers] = placesInModels(error);
  if (place === undefined) return what;
  const stack = [place, ...callers.filter(({ isUsers }) => isUsers)].map(({ text }) => text);
  return `${what} at ${[...new Set(stack)].join(', called from ')}`;
}

const OWN_FRAMES_MAX = 10;

/** Shortens each stack trace in a text to its innermost frame and the innermost frames outside packages. */
export const withoutOuterFrames = (text: string): string =>
  text.replace(/(\n *at (.*:\d+:\d+\)?))+/g, (trace) => {
    const frames = trace.split('\n').slice(1);
    const own = frames.filter((frame) => !frame.includes('node_modules/')).slice(0, OWN_FRAMES_MAX);
    return ['', ...new Set([frames[0], ...own])].join('\n');
  });

/** The innermost stack frame in a model, ignoring Node, Foretell's own code and libraries. */
export const placeInModel = (error: unknown): Place | undefined => placesInModels(error)[0];

/** The frames of models up to the first call from Foretell's own code. Frames beyond it belong to whoever runs Foretell. */
function placesInModels(error: unknown): Place[] {
  const places: Place[] = [];
  for (const { path, text } of framesOf(error)) {
    const isUsers = PACKAGE === '' || !path.startsWith(PACKAGE);
    const inside = isUsers ? path : path.slice(PACKAGE.length);
    if (!NO_MODEL.test(inside)) places.push({ text, isUsers });
    else if (!isUsers && places.length > 0) break;
  }
  return places;
}

function framesOf(error: unknown): readonly Frame[] {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  return stack.split('\n').flatMap((line): Frame[] => {
    const [, path, name, row] = FRAME.exec(line) ?? [];
    if (path === undefined) return [];
    return [{ path: path.replace('file://', ''), text: `${name!.replaceAll('%20', ' ')}:${row}` }];
  });
}
