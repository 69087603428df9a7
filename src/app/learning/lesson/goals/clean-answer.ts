import { toAscii } from '../../../../lib/lookalikes.ts';

/**
 * Removes what an input method or a copy adds to an answer. The page does this before it stores the
 * answer, so stored answers keep their marks.
 */
export const cleanAnswer = (typed: string): string =>
  // A Chinese keyboard types `——` for the underscore, and `、` for the slash.
  toAscii(typed.replaceAll(/(?<=[A-Z])——/g, '_').replaceAll(/(?<=\w)——|、(?=\w)/g, plainSign))
    .trim()
    .replace(/^(["'`])([^"'`]+)\1$/, '$2');

const plainSign = (typed: string): string => (typed === '、' ? '/' : '-');
