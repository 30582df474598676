/** Removes characters that neither XML nor HTML allows. */

/** The text without invalid control characters. */
export function printable(text: string): string {
  if (!/[^ -~]/.test(text)) return text;
  return text.replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd]/gu, (character) =>
    character.codePointAt(0)! > 0xffff ? character : '\ufffd',
  );
}
