/** Commands for Lua scripts. */
import { refuse } from '../errors.js';
import { createInterpreter, sha1 } from '../lua/interpreter.js';
import { integer } from '../numbers.js';
import { OK } from '../reply.js';
import { type Call, type Commands, type Interpreter, ofSession } from '../types.js';

/** The interpreter is created at the first script, and lasts until the node crashes. */
function luaOf({ state, session }: Call): Interpreter {
  state.lua ??= createInterpreter(session.host.library);
  return state.lua;
}

function load({ state, session }: Call, source: string): string {
  const sha = sha1(session.host.library, source);
  state.scripts.set(sha, source);
  return sha;
}

const evaluate = (shaOf: (call: Call, script: string) => string, within: Call['within']) =>
  ofSession(-3, (call, script, count, ...args) => {
    const keys = integer(count);
    if (keys > args.length) refuse("ERR Number of keys can't be greater than number of args");
    if (keys < 0) refuse("ERR Number of keys can't be negative");
    const sha = shaOf(call, script);
    const source = call.state.scripts.get(sha) ?? refuse('NOSCRIPT No matching script. Please use EVAL.');
    return luaOf(call)({ ...call, within }, sha, source, args.slice(0, keys), args.slice(keys));
  });

const named = (_: Call, sha: string) => sha.toLowerCase();

export const scripts: Commands = {
  eval: evaluate(load, 'script'),
  evalsha: evaluate(named, 'script'),
  eval_ro: evaluate(load, 'read-only script'),
  evalsha_ro: evaluate(named, 'read-only script'),
  'script|load': ofSession(3, load),
  'script|exists': ofSession(-3, ({ state }, ...shas) =>
    shas.map((sha) => Number(state.scripts.has(sha.toLowerCase()))),
  ),
  'script|flush': ofSession(-2, ({ state }) => {
    state.scripts.clear();
    return OK;
  }),
};
