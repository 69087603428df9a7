/** Reads the uncaught exception at the end of a Node.js program's log. */

export interface LoggedException {
  /** `TypeError: x is not a function`. */
  readonly error: string;
  readonly file: string;
  readonly line: string;
}

/** Matches a stack frame, or the position that is printed above a syntax error. */
const position =
  /^(?:\s+at (?:.* \(|async )?)?(?:file:\/\/)?(\/[^:]+|\[eval\]):(\d+)(?::\d+)?\)?(?: \{)?$/;

/** Matches the hidden directory to which the files of a ConfigMap's volume link. */
const versionDirectory = /\/\.\.[\d_.]+\//;

/** Returns the exception with its innermost position in the user's own files, if it has one. */
export function exceptionIn(log: readonly string[]): LoggedException | undefined {
  const lines = log.map((text) => text.slice(0, 500).trimEnd());
  if (!lines.findLast((text) => text !== '')?.startsWith('Node.js v')) return undefined;
  const at = lines.findLastIndex((text) => /^\w*(Error|Exception)\b/.test(text));
  const error = lines[at];
  if (error === undefined) return undefined;
  const above = lines.slice(Math.max(0, at - 5), at).filter((text) => /^\S/.test(text));
  for (const text of [...above, ...lines.slice(at + 1)]) {
    const [, file, line = ''] = position.exec(text) ?? [];
    if (file !== undefined && !file.includes('/node_modules/'))
      return { error, file: file.replace(versionDirectory, '/'), line };
  }
  return undefined;
}
