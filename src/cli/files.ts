/** Reads the files named on the command line, with readable errors. */
import { readFile } from 'node:fs/promises';
import { notUnicodeMessage, decodeTextFile } from '../api/text-file.ts';
import { textOf } from '../kernel/bytes.ts';
import { UsageError } from './command.ts';

/** Returns a file's decoded text, or standard input for `-`. */
export async function readText(file: string): Promise<string> {
  const text = decodeTextFile(await readBytes(file));
  if (typeof text === 'string') return text;
  throw new UsageError(
    `cannot read ${file === '-' ? 'standard input' : file}: line ${text.line}: ${notUnicodeMessage}`,
    1,
  );
}

/** Returns standard input byte for byte (see kernel/bytes.ts), to pass it on to a program. */
export const readStdin = async (): Promise<string> => textOf(await readBytes('-'));

async function readBytes(file: string): Promise<Uint8Array> {
  if (file === '-') {
    const chunks: Buffer[] = [];
    for await (const chunk of process.stdin as AsyncIterable<Buffer>) chunks.push(chunk);
    return Buffer.concat(chunks);
  }
  try {
    return await readFile(file);
  } catch (problem) {
    throw new UsageError(`cannot read ${file}: ${describeSystemError(problem)}`, 1);
  }
}

/** Returns a short description of a system error. */
export function describeSystemError(problem: unknown): string {
  const { code, message } = problem as NodeJS.ErrnoException;
  const descriptions: Record<string, string> = {
    ENOENT: 'no such file',
    EISDIR: 'it is a folder',
    EACCES: 'permission denied',
    EADDRINUSE: 'address already in use',
    ECONNREFUSED: 'connection refused',
  };
  return descriptions[code ?? ''] ?? message;
}
