/** Compares an answer with the expected one, whatever its order and layout. */
import { bytesOf } from '../../kernel/bytes.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';

/** Returns the words in lower case and in order, without quotes and without a kind such as `pod/`. */
export const answerWords = (text: string): string[] =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .split(/[\s,"']+/)
    .filter((word) => word !== '')
    .map((word) => word.replace(/^[a-z][a-z0-9.]*\/(?=[a-z0-9.-]+$)/, ''))
    .toSorted();

export const wordsDigest = (text: string): string =>
  hexDigest(bytesOf(answerWords(text).join(' '))).slice(0, 16);
