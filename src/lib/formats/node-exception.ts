/** Reads an exception in a Node.js program's output. */

export type LoggedException = {
  /** `TypeError: x is not a function`. */
  readonly error: string;
  readonly file: string;
  readonly line: string;
};

/** A program has loaded one of its own files. The report is not hashed. */
export type ProgramSourceReport = {
  readonly type: 'program-source';
  readonly file: string;
  readonly source: string;
  /** Names the Pod or the container, or else the process. */
  readonly runner: string;
};

/** A program has printed an exception, caught or not. `source` is the text that it loaded. */
export type ProgramExceptionReport = LoggedException & {
  readonly type: 'program-exception';
  readonly source: string;
};

/** Matches a stack frame, or the position that is printed above a syntax error. */
const position =
  /^(?:\s+at (?:.* \(|\w+ )?)?(?:file:\/\/)?(\/[^:]+|\[eval\]):(\d+)(?::\d+)?\)?(?: \{)?$/;

/** Removes the hidden directory to which the files of a ConfigMap's volume link. */
export const withoutVersionDirectory = (path: string): string =>
  path.replace(/\/\.\.[\d_.]+\//, '/');

/** An ES module's name is a URL. */
function decodePath(path: string): string {
  try {
    return decodeURI(path);
  } catch {
    return path;
  }
}

/** Returns the exception with which a program has ended, if it has a position in the user's own files. */
export const exceptionIn = (log: readonly string[]): LoggedException | undefined =>
  log.findLast((text) => text.trim() !== '')?.startsWith('Node.js v')
    ? printedException(log)
    : undefined;

/** Returns the last exception with its innermost position in the user's own files, if it has one. */
export function printedException(log: readonly string[]): LoggedException | undefined {
  const lines = log.map((text) => text.slice(0, 500).trimEnd());
  // `console.error('failed:', error)` prints some words before the error.
  const at = Math.max(
    0,
    lines.findLastIndex((text) => /^\w*(Error|Exception)\b/.test(text)),
  );
  const [error] = /\b\w*(Error|Exception)\b.*/.exec(lines[at] ?? '') ?? [];
  if (error === undefined) return undefined;
  const above = lines.slice(Math.max(0, at - 5), at).filter((text) => /^\S/.test(text));
  for (const text of [...above, ...lines.slice(at + 1)]) {
    const [, file, line = ''] = position.exec(text) ?? [];
    if (file === undefined || file.includes('/node_modules/')) continue;
    const path = text.includes('file://') ? decodePath(file) : file;
    return { error, file: withoutVersionDirectory(path), line };
  }
  return undefined;
}
