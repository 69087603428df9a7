/** Decides where a line of code may wrap. A browser would wrap after any hyphen, even in `--`. */

/** This many characters fit on a line of the narrowest panel. */
export const LONGEST_WHOLE = 20;

const splitLong = (text: string, at: RegExp): string[] =>
  text.length > LONGEST_WHOLE ? text.split(at) : [text];

/** Splits code into words and spaces, and each long word into the parts between which it may wrap. */
export const splitAtBreaks = (code: string): string[][] =>
  (code.match(/\s+|\S+/g) ?? []).map((word) =>
    splitLong(word, /(?<=\w[/=:,]+)(?![/=:,])/)
      .flatMap((part) => splitLong(part, /(?<=\w[.-])\b/))
      .flatMap((part) => splitLong(part, /(?<=[a-z])(?=[A-Z])/)),
  );

/** Whether a part has a hyphen at which it must not wrap. */
export const staysWhole = (part: string): boolean =>
  part.includes('-') && part.length <= LONGEST_WHOLE;
