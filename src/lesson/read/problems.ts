/** Collects the problems in a lesson's files, each with its location. */
import { nearMiss } from '../../lib/near-miss.ts';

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
  /** Breaches of house rules, which do not stop the parsing. The checker decides what they mean. */
  readonly breaches: Problem[] = [];

  addBreach({ file, line }: SourceLocation, cause: string): void {
    this.breaches.push({ file, line, cause });
  }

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
  const best = nearMiss(name, known);
  return best === undefined ? '' : ` (did you mean "${best}"?)`;
}
