/** Files that are named on the command line, and why they cannot be had. */
import { readFile } from 'node:fs/promises';
import { noUnicode, savedText } from '../api/saved-text.ts';
import { textOf } from '../kernel/bytes.ts';
import { UsageError } from './command.ts';

/** A file's text as it was meant to be saved, or standard input's for `-`. */
export async function readText(file: string): Promise<string> {
  const text = savedText(await readBytes(file));
  if (typeof text === 'string') return text;
  throw new UsageError(
    `cannot read ${file === '-' ? 'standard input' : file}: line ${text.line}: ${noUnicode}`,
    1,
  );
}

/** What comes in, byte for byte (kernel/bytes.ts): it is for a program, not for us. */
export const readData = async (): Promise<string> => textOf(await readBytes('-'));

async function readBytes(file: string): Promise<Uint8Array> {
  if (file === '-') {
    const chunks: Buffer[] = [];
    for await (const chunk of process.stdin as AsyncIterable<Buffer>) chunks.push(chunk);
    return Buffer.concat(chunks);
  }
  try {
    return await readFile(file);
  } catch (problem) {
    throw new UsageError(`cannot read ${file}: ${reasonOf(problem)}`, 1);
  }
}

/** The system's word for a failure, in plain words where it is a usual one. */
export function reasonOf(problem: unknown): string {
  const { code, message } = problem as NodeJS.ErrnoException;
  const usual: Record<string, string> = {
    ENOENT: 'no such file',
    EISDIR: 'it is a folder',
    EACCES: 'not allowed',
    EADDRINUSE: 'in use',
    ECONNREFUSED: 'nothing listens there',
  };
  return usual[code ?? ''] ?? message;
}
