/** Small binary traces. */

/** Builds a trace in the `oracleGeneral` format. The records have the times 1, 2, … and the sizes 10, 20, … */
export function oracle(ids: readonly bigint[]): Buffer {
  const bytes = Buffer.alloc(24 * ids.length, 0xff);
  ids.forEach((id, i) => {
    bytes.writeUInt32LE(i + 1, 24 * i);
    bytes.writeBigUInt64LE(id, 24 * i + 4);
    bytes.writeUInt32LE(10 * (i + 1), 24 * i + 12);
  });
  return bytes;
}

/** The lines `a` and `b`, repeated a hundred times and compressed with the `zstd` command. */
export const ZSTD = Buffer.from('KLUv/QRYXQAAIGEKYgoBAImrjgieIR/K', 'base64');
