/** The error of all readers of tables. */

/** Thrown for a row or a field that cannot be read. The caller adds the file and the line to the message. */
export class TableError extends Error {}
