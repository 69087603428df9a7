/** How each program ends when strict permissions forbid it to read or write a file. */

/** The message, in which `%s` is the path, and the exit code. */
type Refusal = readonly [message: string, code: number];

/** To a program that is not listed and does not ask `isUnreadable`, such a file is missing. */
const readRefusals: ReadonlyMap<string, Refusal> = new Map<string, Refusal>([
  ['awk', ['awk: cannot open "%s" (Permission denied)', 2]],
  ['cp', ["cp: cannot open '%s' for reading: Permission denied", 1]],
  ['diff', ['diff: %s: Permission denied', 2]],
  ['etcdctl', ['Error: open %s: permission denied', 1]],
  ['etcdutl', ['Error: open %s: permission denied', 1]],
  ['gunzip', ['gzip: %s: Permission denied', 1]],
  ['gzip', ['gzip: %s: Permission denied', 1]],
  ['jq', ['jq: error: Could not open %s: Permission denied', 2]],
  ['kubectl', ['error: open %s: permission denied', 1]],
  ['scp', ['scp: open local "%s": Permission denied', 1]],
  ['tail', ["tail: cannot open '%s' for reading: Permission denied", 1]],
  ['tar', ['tar: %s: Cannot open: Permission denied', 2]],
  ['yq', ['Error: open %s: permission denied', 1]],
]);

/** The programs that are not listed report a failed write themselves. */
const writeRefusals: ReadonlyMap<string, Refusal> = new Map<string, Refusal>([
  ['curl', ['curl: (23) Failure writing output to destination', 23]],
  ['sort', ['sort: open failed: %s: Permission denied', 2]],
  ['uniq', ['uniq: %s: Permission denied', 1]],
  ['wget', ['%s: Permission denied', 3]],
]);

/** Ends a program with its message for a file that it may not use. */
export class FileRefusedError extends Error {
  readonly code: number;

  constructor([message, code]: Refusal, path: string) {
    super(message.replace('%s', () => path));
    this.code = code;
  }
}

/** Throws the program's `FileRefusedError`, if it has one. */
export function refuseFile(program: string, access: 'read' | 'write', path: string): void {
  const refusal = (access === 'read' ? readRefusals : writeRefusals).get(program);
  if (refusal !== undefined) throw new FileRefusedError(refusal, path);
}
