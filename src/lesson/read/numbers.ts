/** Recognizes the numbers in an option's text: digits, and zero to ten in English or Chinese. */
const english = 'zero one two three four five six seven eight nine ten'.split(' ');
const chinese = '零一二三四五六七八九十';
const none = String.raw`\bnone\b|一.[也都]?(?:没有|不.)`;
const number = String.raw`(${none})|\b\d[\d,]*(?:\.\d+)?|\b(?:${english.join('|')})\b|[${chinese}两](?![直样起些])`;
const unit = String.raw`%|m?s|m|h|[kmgt]i?b?|(?:second|minute|hour|day|time|pod|node|replica)s?|[个台次秒天]|分钟|小时`;
const anyNumber = new RegExp(number, 'i');
const plainNumber = new RegExp(`^(?:${number})(?: ?(?:${unit})){0,2}$`, 'i');

/** Whether a text is only a number, perhaps with a unit: `Three`, `30 seconds`, `两个`. */
export const isPlainNumber = (text: string): boolean => plainNumber.test(text);

/** Returns the value of the first number in a text. */
export function firstNumberIn(text: string): number | undefined {
  const [found, isNone] = anyNumber.exec(text.toLowerCase().replaceAll('两', '二')) ?? [];
  if (found === undefined) return undefined;
  if (isNone) return 0;
  if (/^\d/.test(found)) return Number(found.replaceAll(',', ''));
  return Math.max(english.indexOf(found), chinese.indexOf(found));
}
