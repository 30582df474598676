/** Each client uses one key that no other client uses, such as the record of one user. */
import { andThen } from '../arguments.js';
import { ok } from '../expression.js';
import { argumentsOf, type KeyChoice } from './key-choice.js';

export interface OwnKeys {
  readonly kind: 'own';
  /** The number of keys of one client. */
  readonly count: 1;
}

export const own: KeyChoice<OwnKeys> = {
  name: 'own',
  about:
    'Each client of the group always uses the same key, which no other client of any group uses. Use it to check whether users see their own writes.',
  example: 'own',
  read: (call) => andThen(argumentsOf(call, [], 'own'), () => ok({ kind: 'own', count: 1 })),
  print: () => 'own',
  picker: () => () => 0,
};

/** The keys of clients fit into a 32-bit column of a program's database. */
const FIRST = 10_000_001;
/** A scenario has at most 400,000 clients. */
const END = FIRST + 400_000;

/** A larger key space has some ordinary keys for which this holds too. */
export const isOwnKey = (key: unknown): boolean => typeof key === 'number' && key >= FIRST && key < END;

/** The key of a client, by its 0-based number among all clients. */
export const ownKey = (client: number): number => FIRST + client;

/** Replaces a drawn key that belongs to one of the `clients` with a neighbour. */
export const unownedKey = (key: number, clients: number): number =>
  key >= FIRST && key < FIRST + clients ? key - clients : key;
