/** The built-in files as they were before a correction, for the sessions of earlier releases. */
import { decodeBase64 } from '../lib/formats/base64.ts';
import { type Correction, hasCorrection, type Corrected } from '../lib/corrections.ts';
import data from './earlier-files.json' with { type: 'json' };

interface EarlierFile {
  readonly before: Correction;
  /** A regular expression for the end of the file's URLs. */
  readonly url: string;
  readonly text?: string;
  readonly base64?: string;
}

/** Oldest first. */
const files = data as readonly EarlierFile[];

/** Returns what a built-in URL had in a revision, or undefined if that is what it has now. */
export function earlierFile(url: string, history: Corrected): string | undefined {
  const file = files.find(
    (each) => !hasCorrection(history, each.before) && new RegExp(`${each.url}$`).test(url),
  );
  return file?.base64 === undefined ? file?.text : decodeBase64(file.base64);
}
