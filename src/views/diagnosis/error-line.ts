/** Picks the line of a log that says why it exited, and checks whether it still applies. */
import type { Files } from '../../host/index.ts';

const maxLength = 200;

/** Returns the error or message in a line of klog, logrus or JSON. */
export const withoutLogFrame = (line: string): string =>
  line
    .replace(/^.*?(?: err=|"error":)"((?:\\.|[^"\\])*)".*$/, '$1')
    .replace(/^[A-Z]\d{4} [^\]]*\] |^time="[^"]*" /, '')
    .replaceAll('\\"', '"');

/** Returns the last error. Go puts the cause last, so the start is cut. */
export function errorLine(lines: readonly string[]): string {
  const isError = (text: string): boolean =>
    /^([EF]\d{4} |Error|panic|flag provided)|"level":"(fatal|panic)"/.test(text);
  const at = lines.findLastIndex(isError);
  const line = lines.at(at) ?? '';
  // klog writes a value with several lines as an indented block.
  const message = withoutLogFrame(line.endsWith('err=<') ? lines.slice(at + 1, -1).join(' ') : line)
    .replaceAll('`', '"')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return message.length > maxLength
    ? `…${message.slice(-maxLength).replace(/^\S* /, ' ')}`
    : message;
}

/** Whether a file that an error names, or one of `paths`, has appeared or changed since the error. */
export function haveFilesChanged(
  files: Files,
  error: string,
  since: number,
  paths: readonly string[] = [],
): boolean {
  const [, missing] = /(\/[\w./-]+): no such file/i.exec(error) ?? [];
  if (missing !== undefined && files.stat(missing) !== undefined) return true;
  const named = error.match(/\/[\w./-]+/g) ?? [];
  return [...named, ...paths].some(
    (path) => files.stat(path)?.type === 'file' && files.writtenAt(path) > since,
  );
}
