/**
 * Random commands and scripts.
 *
 * No reply depends on how long the test takes: each expiry is in the past, or at least ten days away.
 */
import seedrandom from 'seedrandom';
import type { Words } from './servers.js';

/** In a template, each `<name>` is replaced by a random alternative. */
const COMMANDS = `
get <s>|mget <s> <k>|strlen <s>|set <s> <v>|set <s> <v> <set> <set>|set <s> <v> <set>|setnx <s> <v>|getset <s> <v>
setex <s> <ex> <v>|psetex <s> <px> <v>|getdel <s>|getex <s> <set>|getex <s> persist|mset <s> <v> <k> <v>|append <s> <i>
msetnx <s> <v> <k> <v>|incr <s>|decr <s>|incrby <s> <n>|decrby <s> <n>|incrbyfloat <s> <f>
del <k> <k>|unlink <k>|exists <k> <k>|type <k>|rename <k> <k>|persist <k>|expire <k> <ex>|pexpire <k> <px> nx
expireat <k> <exat> <if>|pexpireat <k> <pxat> <if> <if>|ping|ping <v>|echo <v>|select <db>|client setname a|client getname
hget <h> <m>|hmget <h> <m> <m>|hgetall <h>|hkeys <h>|hvals <h>|hlen <h>|hexists <h> <m>|hset <h> <m> <v> <m> <v>
hmset <h> <m> <v>|hsetnx <h> <m> <v>|hdel <h> <m> <m>|hincrby <h> <m> <n>|hincrbyfloat <h> <m> <f>
lpush <l> <m> <m>|rpush <l> <m> <m> <m>|lpop <l>|rpop <l>|lpop <l> <i>|rpop <l> <i>|llen <l>|lindex <l> <i>
lrange <l> <i> <i>|ltrim <l> <i> <i>|lrem <l> <i> <m>|sadd <t> <m> <m>|srem <t> <m>|scard <t>|sismember <t> <m>
zadd <z> <f> <m> <f> <m>|zadd <z> <add> <f> <m>|zadd <z> <add> <add> <f> <m>|zincrby <z> <f> <m>|zrem <z> <m>|zcard <z>
zscore <z> <m>|zrank <z> <m>|zrevrank <z> <m>|zcount <z> <b> <b>|zrange <z> <i> <i> <range>|zrevrange <z> <i> <i> <range>
zrange <z> <b> <b> byscore <range> <range>|zrangebyscore <z> <b> <b> <range> <range>|zrevrangebyscore <z> <b> <b> <range>
zremrangebyscore <z> <b> <b>|zremrangebyrank <z> <i> <i>|zpopmin <z>|zpopmax <z> <i>|hset <h> <m>|get|mset <s> <v> <s>
lmove <l> <l> <side> <side>|rpoplpush <l> <k>|lpos <l> <m>|lset <l> <i> <m>|hscan <h> 0 match <glob>|sscan <t> 0 match <m> count 99
zadd lex 0 <m> 0 <m>|zlexcount lex <lex> <lex>|zrangebylex lex <lex> <lex>|zrange lex <lex> <lex> bylex <range>
xadd <e> <id> <m> <v>|xadd <e> <ms>-* <m> <v>|xadd <e> <trim> <ms>-* a b c d|xadd <e> nomkstream <id> a b|xadd <e> <id> a b c
xlen <e>|xdel <e> <id> <id>|xtrim <e> <trim>|xrange <e> <from> <to>|xrevrange <e> <to> <from> count <i>
xread streams <e> <id>|xread count <i> streams <e> <e> 0 <after>|xread streams <e> <e> 0`;

/** Outside a transaction, these can block. No timeout ends during a test. */
const BLOCKING = `blpop <l> <l> <wait>|brpop <l> <wait>|bzpopmin <z> <z> <wait>|bzpopmax <z> <wait>|brpoplpush <l> <l> <wait>
blmove <l> <l> <side> <side> <wait>|xread count <i> block <wait> streams <e> <e> <after> <after>`;

/** These fill and empty the keys for which other connections wait. */
const UNBLOCKING = `lpush <l> <m>|rpush <l> <m> <m>|zadd <z> <i> <m> <i> <m>|xadd <e> 9-* <m> <m>|del <k> <k> <k>|rename <k> <k>|multi|exec|exec`;

/** These are not sent in a script. */
const OF_SESSION = `multi|exec|exec|exec|exec|discard|watch <k> <k>|watch <k>|unwatch|wait 0 0|script load return|script flush
script exists <sha>|evalsha <sha> 0|evalsha_ro <sha> <i>|client SETINFO a b|client MAINT_NOTIFICATIONS on|hello 4`;

/** The comparison sorts the replies to these commands, or allows for the time that passes. */
export const UNORDERED = ['keys', 'smembers'];
export const TIMED = ['ttl', 'pttl', 'expiretime', 'pexpiretime'];
const OUTSIDE_MULTI = `keys <glob>|smembers <t>|${TIMED.map((name) => `${name} <k>`).join('|')}`;

const EXPRESSIONS = `<x> + <x>|<x> - <x>|<x> * <x>|<x> / <d>|<x> % <d>|math.floor(<x>)|math.ceil(<x>)|math.max(<x>, <x>)
math.min(<x>, <x>)|math.abs(<x>)|math.fmod(<x>, <d>)|#tostring(<x>)|tonumber(<x> .. '')|select('#', unpack({<x>, <x>}))`;

const RESULTS = `<x>|tostring(<x>)|<x> .. ':1'|{<x>, {'2', true, false}, nil, 3}|redis.call('echo', <x>)|<x> < <x>
string.format('%d %5.2f %s %.17g %05d %-4d%%', <x>, <x>, <x>, <x>, <x>, <x>)|table.concat({<x>, <x>}, ',')|cjson.encode({<x>, 'a/"'})
cjson.encode({a = {}})|cjson.decode('{"a":[1.5,null,"\\\\u00e9"]}').a|cjson.decode(cjson.encode({n = <x>})).n|redis.sha1hex(<x>)
redis.error_reply('no')|redis.error_reply('MY error')|redis.status_reply('fine')|{err = 'A b'}|error('oh')|error({err = 'A b'})
undefined|(function() leak = 1 end)()|{pcall(redis.call, 'incrby', 'a', 'b')}|redis.call('get', {})|redis.call('multi')|KEYS|type(tonumber('a'))
(function() local t = {} for i = 1, 3 do t[#t + 1] = i .. [[ 1 ]] end return {table.getn(t), t[2], ('abc'):sub(2, -1)} end)()`;

/** Values in each format of MessagePack, in hexadecimal. */
const PACKED = `00|7f|e0|c0|c2|c3|ccff|cdff01|ceff000001|cf000001941f297c7b|cfffffffffffffff00|d080|d18001|d280000001|d3ffffff0000000001
ca3fc00000|cb427941f297c7b000|a0|a2c3a9|d901ff|da000161|db0000000161|90|92<packed>01|dc0001<packed>|dd00000001<packed>
81a161<packed>|de000101<packed>|df00000001a161<packed>|c40161|c1|db00ffffff`;

const alternatives = (text: string) => text.trim().split(/[|\n]/);
const ALTERNATIVES = Object.fromEntries(
  Object.entries({
    k: 's|s2|h|l|l2|t|z|e',
    s: 's|s|s|s2|s2|<k>',
    h: 'h|h|h|h|<k>',
    l: 'l|l|l|l2|<k>',
    e: 'e|e|e|e|<k>',
    ms: '0|1|2|9|9|9',
    id: '<ms>|<ms>-<ms>|<ms>-<ms>|2-18446744073709551615|x',
    from: '-|-|<id>|(<id>',
    to: '+|+|<id>|(<id>',
    after: '$|$|<id>',
    trim: 'maxlen <i>|MAXLEN ~ <i>|maxlen = 2|minid <id>',
    side: 'left|left|RIGHT|right|x',
    lex: '-|+|[<m>|(<m>|[<m>|(<m>|x',
    wait: '0|0|0|1000000|1000000|-1|x',
    packed: PACKED,
    t: 't|t|t|t|<k>',
    z: 'z|z|z|z|<k>',
    m: 'a|b|c|1|2|10',
    v: '<m>|<n>|<f>|\xff\r\0',
    i: '0|0|1|2|5|-1|-1|-2|-7|x',
    db: '0|0|0|0|1|16',
    n: '1|-3|40|007|1.5|9223372036854775807|-9223372036854775808|9007199254740993',
    f: '1|2|-3|0.1|2.5|1000.1|1e3|1e-7|1735689600123|inf|-inf|x',
    b: '-inf|+inf|-inf|+inf|<f>|(<f>',
    ex: '1000000|3000000|0|-1|x',
    px: '2000000000|0|9223372036854775807',
    exat: '4000000000|4100000000|1',
    pxat: '4000000000000|4200000000499|1',
    set: 'NX|xx|get|keepttl|ex <ex>|PX <px>|exat <exat>|pxat <pxat>|what',
    if: 'nx|xx|gt|lt|gt|lt|x',
    add: 'nx|xx|gt|lt|ch|incr',
    range: 'withscores|withscores|rev|limit <i> <i>',
    glob: '*|s*|?|[hl]|[^s]|s\\2',
    sha: '63143b6f8007b98c53ca2149822777b3566f9241',
    x: '(<expression>)|(<expression>)|(<d>)|(<d>)|(<d>)|(ARGV[1] + 0)|tonumber(ARGV[2])',
    d: '1|3|-7|0.1|2.5|1000|0x10|1e3|86400000|1735689600123|2147483647',
    expression: EXPRESSIONS,
  }).map(([name, text]) => [name, alternatives(text)]),
);

export interface Step {
  readonly connection: 0 | 1;
  readonly words: Words;
}

function templates(seed: number) {
  const random = seedrandom.alea(String(seed));
  const pick = (items: readonly string[]) => items[Math.floor(random() * items.length)]!;
  const fill = (template: string): string =>
    template.replace(/<(\w+)>/g, (_, name) => fill(pick(ALTERNATIVES[name]!)));
  return { random, fill, from: (text: string) => fill(pick(alternatives(text))) };
}

export function randomBlocking(seed: number) {
  const { from } = templates(seed);
  return { blocking: () => from(BLOCKING).split(' '), unblocking: () => from(UNBLOCKING).split(' ') };
}

export function randomSteps(seed: number, length: number): Step[] {
  const { random, fill, from } = templates(seed);
  const isInMulti = [false, false];
  const command = (connection: number): Words => {
    const kind = random();
    if (kind < 0.6) return from(COMMANDS).split(' ');
    if (kind < 0.72) return from(OF_SESSION).split(' ');
    if (kind < 0.8) return from(isInMulti[connection] ? BLOCKING : OUTSIDE_MULTI).split(' ');
    if (kind < 0.83)
      return [
        'eval',
        'return cjson.encode({cmsgpack.unpack(ARGV[1])})',
        '0',
        Buffer.from(fill('<packed>'), 'hex').toString('latin1'),
      ];
    if (kind < 0.92)
      return ['eval', `-- it's 1\nreturn ${from(RESULTS)}`, '1', 'k', fill('<d>'), fill('<d>')];
    const words = from(`${COMMANDS}|${BLOCKING}`).split(' ');
    const script = `${random() < 0.3 ? fill("redis.pcall('select', <db>) ") : ''}return {redis.${from('call|pcall')}(unpack(ARGV))}`;
    return [from('eval|eval|eval_ro'), script, '0', ...words];
  };
  return Array.from({ length }, () => {
    const connection = random() < 0.7 ? 0 : 1;
    const words = command(connection);
    if (['multi', 'exec', 'discard'].includes(words[0]!)) isInMulti[connection] = words[0] === 'multi';
    return { connection, words };
  });
}
