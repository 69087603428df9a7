/** The errors that end a build, and the excerpt of the Dockerfile that BuildKit prints with them. */
import { editDistance } from '../../../lib/suggestions.ts';

/** The first and last line of an instruction, counted from 1. */
export interface LineRange {
  readonly line: number;
  readonly endLine: number;
}

export interface BuildErrorDetails {
  /** Podman's wording, where it differs from BuildKit's. */
  readonly podman?: string;
  /** The shorter message that BuildKit prints below the failed task. */
  readonly ofTask?: string;
  /** The exit code of a failed `RUN`. */
  readonly exitCode?: number;
  /** Whether a source of `COPY` or `ADD` does not exist. */
  readonly isMissingSource?: boolean;
  /** Whether the real builder would have succeeded, so that a stand-in is worth offering. */
  readonly isNotSimulated?: boolean;
  /** One more line that names the cause, where the real message does not. */
  readonly note?: string;
}

export class BuildError extends Error {
  override readonly name = 'BuildError';
  range: LineRange | undefined;
  readonly details: BuildErrorDetails;

  constructor(message: string, range?: LineRange, details: BuildErrorDetails = {}) {
    super(message);
    this.range = range;
    this.details = details;
  }
}

/** Returns the error for a feature of Dockerfiles that Kubarium lacks. */
export const notSimulated = (feature: string, range?: LineRange): BuildError =>
  new BuildError(`Kubarium does not simulate ${feature}`, range, { isNotSimulated: true });

/** Returns BuildKit's ` (did you mean X?)`, or '' if no name is similar to the word. */
export function didYouMean(word: string, names: readonly string[]): string {
  if (word.length > 64 || names.includes(word)) return '';
  const distanceOf = (name: string): number => editDistance(word.toLowerCase(), name.toLowerCase());
  const [best] = names.toSorted((a, b) => distanceOf(a) - distanceOf(b));
  return best !== undefined && distanceOf(best) < 3 ? ` (did you mean ${best}?)` : '';
}

/** Formats the lines around an error. */
export function formatExcerpt(name: string, text: string, { line, endLine }: LineRange): string {
  const rows = text.split('\n').map((content, i) => {
    const mark = i + 1 >= line && i + 1 <= endLine ? '>>>' : '   ';
    return ` ${String(i + 1).padStart(3)} | ${mark} ${content}\n`;
  });
  if (rows[line - 1] === undefined) return '';
  const context = Math.min(endLine, rows.length) === line ? 2 : 1;
  const shown = rows.slice(Math.max(line - 1 - context, 0), endLine + context);
  const rule = `${'-'.repeat(20)}\n`;
  return `${name}:${line}\n${rule}${shown.join('')}${rule}`;
}
