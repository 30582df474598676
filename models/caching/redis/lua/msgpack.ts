/**
 * `cmsgpack.unpack`, after the MessagePack specification.
 *
 * The libraries for JavaScript decode text as UTF-8, but a string of Lua holds any bytes. As in Redis, the binary and
 * extension formats are errors.
 */
import { refuse, unsupported } from '../errors.js';
import { bytesOf, listOf, type Table, type Value } from './values.js';

export function fromMessagePack(text: string): Value {
  const view = new DataView(bytesOf(text).buffer);
  let at = 0;
  /** Skips bytes, and returns the position of the first. */
  const take = (length: number): number => {
    at += length;
    return at > text.length ? refuse('Missing bytes in input.') : at - length;
  };
  const unsigned = (length: number): bigint => {
    let value = 0n;
    for (let i = take(length); i < at; i++) value = (value << 8n) + BigInt(view.getUint8(i));
    return value;
  };
  const string = (length: number) => text.slice(take(length), at);
  const list = (length: number): Table => {
    const items = [];
    while (items.length < length) items.push(next());
    return listOf(items);
  };
  const map = (length: number): Table => {
    const table: Table = new Map();
    for (let i = 0; i < length; i++) table.set(next() ?? refuse('table index is nil'), next());
    return table;
  };
  const next = (): Value => {
    const tag = view.getUint8(take(1));
    if (tag < 0x80 || tag >= 0xe0) return view.getInt8(at - 1);
    if (tag < 0x90) return map(tag - 0x80);
    if (tag < 0xa0) return list(tag - 0x90);
    if (tag < 0xc0) return string(tag - 0xa0);
    if (tag === 0xc0) return undefined;
    if (tag === 0xc2 || tag === 0xc3) return tag === 0xc3;
    if (tag === 0xca) return view.getFloat32(take(4));
    if (tag === 0xcb) return view.getFloat64(take(8));
    if (tag >= 0xcc && tag <= 0xce) return Number(unsigned(1 << (tag - 0xcc)));
    // Redis reads an unsigned number of 64 bits as a signed one.
    if (tag === 0xcf) return Number(view.getBigInt64(take(8)));
    if (tag >= 0xd0 && tag <= 0xd3)
      return Number(BigInt.asIntN(8 << (tag - 0xd0), unsigned(1 << (tag - 0xd0))));
    if (tag >= 0xde) return map(Number(unsigned(2 << (tag - 0xde))));
    if (tag >= 0xdc) return list(Number(unsigned(2 << (tag - 0xdc))));
    if (tag >= 0xd9) return string(Number(unsigned(1 << (tag - 0xd9))));
    return refuse('Bad data format in input.');
  };
  const value = text === '' ? undefined : next();
  return at < text.length ? unsupported('a script that unpacks several values with cmsgpack') : value;
}
