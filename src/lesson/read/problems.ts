/** Collects the problems in a lesson's files, each with its location. */
import { editDistance } from '../../lib/suggestions.ts';

export interface SourceLocation {
  /** The path for `ReadFile`: `ID/lesson.yaml`. */
  readonly file: string;
  /** Starts at 1. */
  readonly line: number;
}

export interface Problem extends SourceLocation {
  /** The message, which also suggests a fix. */
  readonly cause: string;
}

/** Collects problems during parsing. Parsing continues, so that all are reported at once. */
export class Problems {
  readonly found: Problem[] = [];

  add({ file, line }: SourceLocation, cause: string): void {
    if (
      this.found.some(
        (known) => known.file === file && known.line === line && known.cause === cause,
      )
    )
      return;
    this.found.push({ file, line, cause });
  }
}

/** Formats a problem as compilers do: `en.md:12: unknown goal "x"`. */
export const formatProblem = ({ file, line, cause }: Problem): string =>
  `${file}:${line}: ${cause}`;

/** Returns a suggestion for a mistyped name, ` (did you mean "web"?)`, or an empty string. */
export function suggestName(name: string, known: Iterable<string>): string {
  let best = '';
  let least = Math.max(1, Math.floor(name.length / 3)) + 1;
  for (const other of known) {
    const distance = editDistance(name, other);
    if (distance < least) [best, least] = [other, distance];
  }
  return best === '' ? '' : ` (did you mean "${best}"?)`;
}
