/** The client libraries ("programs") that `like` can name, and how their defaults complete a policy. */
import { fail, ok } from '../../language/expression.js';
import type { Keyword } from '../../language/keyword.js';
import type { Read } from '../../language/problem.js';
import { withVersion } from '../../language/read-value.js';
import { nearest, oneOf } from '../../language/suggest.js';
import type { Policy } from '../../model/policy.js';
import { behaviourFor } from './connection.js';
import { awsSdkJs, awsSdkJsBefore } from './programs/aws-sdk-js.js';
import { axiosRetry } from './programs/axios-retry.js';
import { cockatiel } from './programs/cockatiel.js';
import { goSql, hikari4, hikari6, hikari7, nodePostgres } from './programs/database-pools.js';
import { got } from './programs/got.js';
import { grpcJs } from './programs/grpc-js.js';
import { opossum } from './programs/opossum.js';
import { javaHttpClient, nodeFetch } from './programs/platform.js';
import type { Program } from './programs/program.js';
import { resilience4j } from './programs/resilience4j.js';
import { socketIo } from './programs/socket-io.js';
import { undici } from './programs/undici.js';

export type { Program };

export const PROGRAMS: readonly Program[] = [
  awsSdkJs,
  awsSdkJsBefore,
  axiosRetry,
  cockatiel,
  nodeFetch,
  goSql,
  got,
  grpcJs,
  hikari7,
  hikari6,
  hikari4,
  javaHttpClient,
  opossum,
  nodePostgres,
  resilience4j,
  socketIo,
  undici,
];

export const LIKES: readonly Keyword[] = [{ name: 'none', about: 'No library.' }, ...PROGRAMS].map(
  ({ name, about }) => ({ name, about, example: name }),
);

const NAMES = PROGRAMS.map(({ name }) => name);

const libraryOf = (name: string): string => name.split('@')[0]!;

/** Looks up a library by name. `got@16` is also found as `got@16.3.2`, and as `got` if it is the newest version. */
export function programOf(like: string | undefined): Program | undefined {
  if (like === undefined || like === 'none') return undefined;
  const full = withVersion(like, NAMES);
  return PROGRAMS.find(({ name }) => full === name || full.startsWith(`${name}.`));
}

/** Parses the value of `like` to the program's full name, or `none`. */
export function readLike(text: string): Read<string> {
  const found = text === 'none' ? text : programOf(text)?.name;
  if (found !== undefined) return ok(found);
  const library = nearest(libraryOf(text), NAMES.map(libraryOf)) ?? libraryOf(text);
  const meant = NAMES.filter((name) => name.startsWith(library));
  return fail(
    { offset: 0 },
    `a library: ${oneOf(NAMES)}`,
    text,
    meant.length === 0 ? undefined : `did you mean ${oneOf(meant)}?`,
  );
}

/** The program's default arguments for one variant of a property, such as `share` of `breaker`. */
export function argumentsOf({ policy, features }: Program, key: keyof Policy, kind: string): object {
  const variants = [policy[key], ...(features?.[key] ?? [])].filter((each) => typeof each === 'object');
  const own = variants.find((each) => each.kind === kind);
  return own ?? (key === 'connection' ? behaviourFor(kind, variants) : {});
}

/**
 * Fills in the properties and arguments that the policy omits from the library named by `like`.
 *
 * @throws if `like` names no program
 */
export function withProgram(policy: Partial<Policy>): Partial<Policy> {
  if (policy.like === undefined || policy.like === 'none') return policy;
  const read = readLike(policy.like);
  if (!read.ok)
    throw new Error(
      `like: there is no library "${policy.like}"; ${read.problem.hint ?? `expected ${read.problem.expected}`}`,
    );
  const program = programOf(read.value)!;
  const own = Object.entries(policy).map(([key, value]) => [
    key,
    typeof value === 'object'
      ? { ...argumentsOf(program, key as keyof Policy, value.kind), ...value }
      : value,
  ]);
  // Put `like` first, so that shrinking expands it into explicit properties before it tries to remove any of them.
  return { like: policy.like, ...program.policy, ...Object.fromEntries(own) };
}
