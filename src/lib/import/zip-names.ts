/**
 * Guesses the encoding of the names in a zip that does not state it. One program wrote them all, so
 * they get one encoding. Windows uses its code page, such as GBK in China; other systems use UTF-8.
 */

declare const TextDecoder: new (
  encoding: string,
  options: { fatal: boolean },
) => { decode(bytes: Uint8Array): string };

/** The characters from 0x80 of the DOS code pages, which `TextDecoder` lacks. 437 is the format's default. */
const codePage437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';
const codePage850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0';

export interface NameHints {
  /** Whether the zip says that it was made on Unix or macOS. */
  readonly isFromUnix: boolean;
  /** Whether the user reads Chinese. */
  readonly prefersChinese: boolean;
}

export interface DecodedNames {
  readonly names: readonly string[];
  /** Whether no encoding gave ordinary words, so that the names may be garbled. */
  readonly isDoubtful: boolean;
}

/** Returns all names in an encoding, or undefined if one is invalid in it. */
function decodeAll(names: readonly Uint8Array[], encoding: string): string[] | undefined {
  try {
    const decoder = new TextDecoder(encoding, { fatal: true });
    return names.map((name) => decoder.decode(name));
  } catch {
    return undefined;
  }
}

const decodeDos = (names: readonly Uint8Array[], codePage: string): string[] =>
  names.map((name) =>
    Array.from(name, (byte) => codePage[byte - 0x80] ?? String.fromCharCode(byte)).join(''),
  );

/** Returns the words that are not plain ASCII. Signs, digits and white space separate words. */
const foreignWords = (names: readonly string[]): string[] =>
  names
    .flatMap((name) => name.split(/[\t\n\r -@[-`{-~\u00a0‘’“”–—]/))
    .filter((word) => /[^ -~]/.test(word));

/** Whether the words have only Latin letters, and few with an accent in a row. */
const isLatin = (names: readonly string[]): boolean =>
  foreignWords(names).every(
    (word) =>
      /^[A-Za-zÀ-ÖØ-öø-ſ]+$/.test(word.normalize()) &&
      !/[^A-Za-z]{4}|\p{Ll}(?![A-Z])\p{Lu}/u.test(word) &&
      (word.length === 1 || /[A-Za-z]/.test(word)),
  );

const isGreekOrCyrillic = (names: readonly string[]): boolean =>
  foreignWords(names).every((word) => /^[Ά-ώ]+$|^[Ѐ-џ]+$/.test(word));

/** Whether most of the characters, read as GBK, are common ones: those of GB 2312. */
function isCommonChinese(names: readonly Uint8Array[]): boolean {
  let balance = 0;
  for (const name of names) {
    for (let at = 0; at < name.length; at++) {
      const lead = name[at] ?? 0;
      if (lead < 0x80) continue;
      const trail = name[++at] ?? 0;
      const isCommonRow = (lead >= 0xa1 && lead <= 0xa3) || (lead >= 0xb0 && lead <= 0xf7);
      balance += isCommonRow && trail >= 0xa1 ? 1 : -1;
    }
  }
  return balance > 0;
}

/** Whether names that are valid as UTF-8 and as common Chinese in GBK are meant as UTF-8. */
const isMeantAsUtf8 = (names: readonly string[], hints: NameHints): boolean =>
  hints.isFromUnix ||
  // GBK often forms UTF-8's sequences of two bytes, but hardly ever a Chinese character in it.
  names.some((name) => /[\u3000-\ud7a3]/.test(name)) ||
  isLatin(names) ||
  (isGreekOrCyrillic(names) && !hints.prefersChinese);

export function decodeNames(names: readonly Uint8Array[], hints: NameHints): DecodedNames {
  const [utf8, gbk] = [decodeAll(names, 'utf-8'), decodeAll(names, 'gbk')];
  const chinese = isCommonChinese(names) ? gbk : undefined;
  const likely = utf8 && (chinese === undefined || isMeantAsUtf8(utf8, hints)) ? utf8 : chinese;
  if (likely !== undefined) return { names: likely, isDoubtful: false };
  const [dos, windows] = [decodeDos(names, codePage437), decodeAll(names, 'windows-1252') ?? []];
  const western = [dos, decodeDos(names, codePage850)];
  const latin = (hints.isFromUnix ? [windows, ...western] : [...western, windows]).find(isLatin);
  return { names: latin ?? gbk ?? dos, isDoubtful: latin === undefined };
}
