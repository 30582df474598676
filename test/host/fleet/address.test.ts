/** The address of `--on`: its password, its server name, and what messages show of it. */
import { expect, test } from 'vitest';
import { parseAddress } from '../../../src/host/fleet/address.js';
import { watchRefusals } from '../../../src/host/fleet/refusals.js';

test.each([
  'redis://:secret/cd+ef=@host:6379',
  'redis://:secret%zz@host',
  'redis://:secret://more@host',
  'redis://secret:12/34@host',
  'redis://:ab@secret?cd@host',
  'redis://:ab@secret#cd@host',
])('%s is refused with a hint, and without its password', (text) => {
  expect(() => parseAddress(text, {})).toThrow(/^(?!.*secret).*hint: percent-encode the password/s);
});

test.each(['host:6379', 'http://host', 'redis://', 'redis://:secret', 'redis://host/secret'])(
  '%s is not the address of a Redis server',
  (text) => {
    expect(() => parseAddress(text, {})).toThrow(/^(?!.*secret)--on takes the address of a Redis server/s);
  },
);

test.each([
  ['redis://user:se@cr:et@host:1/2', 'redis://…@host:1/2'],
  ['redis://host?password=secret', 'redis://host'],
  ['rediss://[::1]:1', 'rediss://[::1]:1'],
])('%s is shown as %s', (text, shown) => {
  expect(parseAddress(text, { FORETELL_REDIS_PASSWORD: 'secret' }).shown).toBe(shown);
});

test.each([
  ['redis://user@host', 'redis://user:a%2Fb%25@host'],
  ['redis://:own@host', 'redis://:own@host'],
  ['redis://host?password=own', 'redis://host?password=own'],
])('the variable gives a password only to an address that has none: %s', (text, url) => {
  expect(parseAddress(text, { FORETELL_REDIS_PASSWORD: 'a/b%' }).url).toBe(url);
});

test.each([
  ['rediss://queue.example', { servername: 'queue.example' }],
  ['rediss://127.0.0.1', {}],
  ['rediss://[::1]', {}],
  ['redis://queue.example', undefined],
])('only a host name is a server name: %s', (text, tls) => {
  expect(parseAddress(text, {}).tls).toEqual(tls);
});

test('a password that Redis repeats is not shown', () => {
  const refusals = watchRefusals('redis://host');
  const reply = new Error("ERR unknown command 'auth', with args beginning with: 'secret' ");
  refusals.note(Object.assign(reply, { name: 'ReplyError' }));
  expect(refusals.last?.message).toBe("redis://host: Redis refuses a command: ERR unknown command 'auth'");
});
