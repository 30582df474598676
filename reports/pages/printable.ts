/** Removes characters that neither XML nor HTML allows. */

/** The text without invalid control characters. */
export function printable(text: string): string {
  return text.replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd]/gu, (character) =>
    character.codePointAt(0)! > 0xffff ? character : '\ufffd',
  );
}
