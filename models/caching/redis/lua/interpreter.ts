/**
 * Runs the scripts of one node in fengari.
 *
 * fengari implements Lua 5.3 with integers of 32 bits, and Redis has Lua 5.1, in which every number is a double. So
 * integer literals are rewritten as floats, functions return floats, and floats are printed as in Lua 5.1.
 */
import type { ServerHost } from '../../../../src/model/index.js';
import { Refusal, refuse, unsupported } from '../errors.js';
import { error, type Reply } from '../reply.js';
import type { Call, Interpreter } from '../types.js';
import { libraryOf, MISSING, Raised } from './library.js';
import { type Builtin, bytesOf, formatNumber, listOf, type Table, toReply, type Value } from './values.js';

type Library = ServerHost['library'];
// biome-ignore lint/suspicious/noExplicitAny: fengari has no type declarations; it follows the C API of Lua
type Api = any;

const DEPTH_MAX = 100;
/** Matches comments, strings and names, so that they are skipped, and captures numerals. */
const TOKEN =
  /(?:--)?\[(=*)\[[\s\S]*?\]\1\]|--.*|"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|[a-z_]\w*|\.\.+|(0x[\da-f]+|\.?\d[\d.]*(?:e[+-]?\d+)?)/gi;
/** Errors that Lua 5.1 would not raise. */
const ONLY_IN_5_3 = /no integer representation|position out of bounds|attempt to perform 'n%%?0'/;

const PRELUDE = `
local G, pcall, type, error, undefined = _G, pcall, type, error, ...
local function caught(ok, first, ...)
  if not ok and type(first) == 'table' and type(first.err) == 'string' then return ok, first.err end
  return ok, first, ...
end
unpack, string.gfind, math.pow = table.unpack, string.gmatch, function(a, b) return a ^ b end
function G.pcall(...) return caught(pcall(...)) end
dofile, loadfile, print, load, collectgarbage = nil
return setmetatable({}, {
  __index = setmetatable(G, { __index = undefined }),
  __newindex = function() error('Attempt to modify a readonly table', 2) end,
})`;

export function sha1(library: Library, text: string): string {
  return (library('node:crypto') as Api).createHash('sha1').update(text, 'latin1').digest('hex');
}

export function createInterpreter(library: Library): Interpreter {
  const lua = new Lua(library);
  return lua.run.bind(lua);
}

class Lua {
  private readonly lua: Api;
  private readonly aux: Api;
  private readonly L: unknown;
  /** References to compiled scripts, by SHA-1. */
  private readonly compiled = new Map<string, number>();
  private call!: Call;
  /**
   * An exception from the simulator's own code. It is rethrown after the script ends, even if the script catches it.
   */
  private thrown: unknown;
  private line = 0;

  /** Leaves the globals, the environment of scripts and the error handler on the stack, at the indexes 1 to 3. */
  constructor(library: Library) {
    // `defs` and `luaconf` require each other, in this order. Later modules read the settings when they are loaded.
    library('fengari/src/defs.js');
    Object.assign(library('fengari/src/luaconf.js') as object, {
      LUA_COMPAT_FLOATSTRING: true,
      lua_number2str: formatNumber,
    });
    Object.assign(library('fengari/src/llimits.js') as object, { luai_nummod: modulo });
    const { lua, lauxlib, lualib } = library('fengari') as Api;
    const L = lauxlib.luaL_newstate();
    [this.lua, this.aux, this.L] = [lua, lauxlib, L];
    lauxlib.luaL_requiref(L, bytesOf('_G'), (library('fengari/src/lbaselib.js') as Api).luaopen_base, 1);
    const script = {
      command: (words: readonly string[]) => this.call.run(this.call, words),
      random: () => this.call.ctx.random(),
      sha1: (text: string) => sha1(library, text),
    };
    for (const [name, fields] of Object.entries(libraryOf(script))) {
      if (name === '_G') lua.lua_pushvalue(L, 1);
      else
        lauxlib.luaL_requiref(L, bytesOf(name), lualib[`luaopen_${name}`] ?? (() => this.push(new Map())), 1);
      for (const [field, value] of Object.entries(fields)) this.setField(-2, field, value);
      lua.lua_pop(L, 1);
    }
    lauxlib.luaL_loadstring(L, bytesOf(PRELUDE));
    lua.lua_pushcfunction(L, () => {
      lua.lua_remove(L, 1);
      return this.invoke(undefinedGlobal);
    });
    lua.lua_call(L, 1, 1);
    lua.lua_pushcfunction(L, () => this.noteLine());
  }

  run(call: Call, sha: string, source: string, keys: readonly string[], args: readonly string[]): Reply {
    const { lua, L } = this;
    this.call = call;
    lua.lua_settop(L, 3);
    this.setField(1, 'KEYS', listOf(keys));
    this.setField(1, 'ARGV', listOf(args));
    lua.lua_rawgeti(L, lua.LUA_REGISTRYINDEX, this.compiled.get(sha) ?? this.compile(sha, source));
    const hasFailed = lua.lua_pcall(L, 0, 1, 3) !== lua.LUA_OK;
    if (this.thrown !== undefined) throw this.thrown;
    const result = this.valueAt(4);
    if (!hasFailed) return toReply(result);
    const text = result instanceof Map ? String(result.get('err')) : `ERR ${String(result)}`;
    if (ONLY_IN_5_3.test(text)) unsupported(`a script that needs Lua 5.1 (${text})`);
    return error(`${text} script: ${sha}, on @user_script:${this.line}.`);
  }

  private compile(sha: string, source: string): number {
    const { lua, aux, L } = this;
    const code = bytesOf(
      source.replace(TOKEN, (token, _, numeral = '') =>
        /^(\d+|0x.*)$/i.test(numeral) ? `${token}.0` : token,
      ),
    );
    if (aux.luaL_loadbufferx(L, code, code.length, bytesOf('@user_script'), bytesOf('t')) !== lua.LUA_OK)
      unsupported(`a script that Lua 5.3 cannot compile (${this.valueAt(-1)})`);
    lua.lua_pushvalue(L, 2);
    lua.lua_setupvalue(L, -2, 1);
    this.compiled.set(sha, aux.luaL_ref(L, lua.LUA_REGISTRYINDEX));
    return this.compiled.get(sha)!;
  }

  /** Records the line of the script at which an error is raised. */
  private noteLine(): number {
    const { lua, L } = this;
    const frame = new lua.lua_Debug();
    for (let level = 1; lua.lua_getstack(L, level, frame); level++) {
      lua.lua_getinfo(L, bytesOf('Sl'), frame);
      this.line = frame.currentline;
      if (textOf(frame.source) === '@user_script') break;
    }
    return 1;
  }

  private invoke(builtin: Builtin): number {
    const { lua, L } = this;
    try {
      return this.push(builtin(...Array.from({ length: lua.lua_gettop(L) }, (_, i) => this.valueAt(i + 1))));
    } catch (thrown) {
      if (thrown instanceof Refusal) return this.aux.luaL_error(L, bytesOf('%s'), bytesOf(thrown.text));
      if (!(thrown instanceof Raised)) this.thrown ??= thrown;
      this.push(thrown instanceof Raised ? thrown.value : undefined);
      return lua.lua_error(L);
    }
  }

  private setField(table: number, name: string, value: Value): void {
    this.push(value);
    this.lua.lua_setfield(this.L, table, bytesOf(name));
  }

  /** Returns the number of values pushed, as a C function does. */
  private push(value: Value): 1 {
    const { lua, L } = this;
    lua.lua_checkstack(L, 3);
    if (typeof value === 'string') lua.lua_pushstring(L, bytesOf(value));
    else if (typeof value === 'number') lua.lua_pushnumber(L, value);
    else if (typeof value === 'boolean') lua.lua_pushboolean(L, value);
    else if (typeof value === 'function') lua.lua_pushcfunction(L, () => this.invoke(value));
    else if (value === undefined) lua.lua_pushnil(L);
    else if (value === null) lua.lua_pushlightuserdata(L, this);
    else {
      lua.lua_newtable(L);
      for (const [key, item] of value) {
        this.push(key);
        this.push(item);
        lua.lua_rawset(L, -3);
      }
    }
    return 1;
  }

  private valueAt(index: number, depth = 0): Value {
    const { lua, L } = this;
    const type = lua.lua_type(L, index);
    if (type === lua.LUA_TSTRING) return textOf(lua.lua_tolstring(L, index));
    if (type === lua.LUA_TNUMBER) return lua.lua_tonumber(L, index);
    if (type === lua.LUA_TBOOLEAN) return lua.lua_toboolean(L, index);
    if (type === lua.LUA_TFUNCTION) return () => undefined;
    if (type !== lua.LUA_TTABLE) return type === lua.LUA_TNIL ? undefined : null;
    if (depth === DEPTH_MAX) unsupported(`a script with tables nested ${DEPTH_MAX} deep`);
    const table: Table = new Map();
    const at: number = lua.lua_absindex(L, index);
    lua.lua_checkstack(L, 3);
    for (lua.lua_pushnil(L); lua.lua_next(L, at); lua.lua_pop(L, 1))
      table.set(this.valueAt(-2, depth + 1), this.valueAt(-1, depth + 1));
    return table;
  }
}

const modulo = (_: unknown, a: number, b: number): number => a - Math.floor(a / b) * b;

const undefinedGlobal: Builtin = (name) =>
  MISSING.includes(name as string)
    ? unsupported(`a script that uses ${name}`)
    : refuse(`Script attempted to access nonexistent global variable '${name}'`);

function textOf(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}
