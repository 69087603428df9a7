/** The files of the console transcripts. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = join(import.meta.dirname, 'cases');

export const allTranscripts = readdirSync(folder).filter((name) => name.endsWith('.txt'));

export const readTranscript = (name: string): string => readFileSync(join(folder, name), 'utf8');

export const writeTranscript = (name: string, text: string): void =>
  writeFileSync(join(folder, name), text);
