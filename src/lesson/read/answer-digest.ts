/**
 * Writes the right option of a question so that it cannot be read at a glance. This is no secret:
 * the reader finds the option by trying each one.
 */
import { bytesOf } from '../../kernel/bytes.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';

/** @param options all options, as a salt. */
export const answerDigest = (question: string, options: readonly string[], right: string): string =>
  `sha-${hexDigest(bytesOf(JSON.stringify([question, options, right]))).slice(0, 16)}`;
