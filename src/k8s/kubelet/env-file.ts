/** Reads the file of a `fileKeyRef`. Upstream: pkg/kubelet/util/env. */

/**
 * Returns the first value of a key in lines of `KEY='value'`, or `''` if there is none. Returns
 * undefined if an invalid line comes first. As in a shell, a space after `=` ends the value.
 */
export function envFileValue(text: string, key: string): string | undefined {
  const lines = `${text.replaceAll('\r\n', '\n')}\n`;
  const entry = /[ \t]*(?:#.*|([^\s=]+)=(?:'([^']*)'[ \t]*(?:#.*)?|[ \t].*)?)?\n/y;
  while (entry.lastIndex < lines.length) {
    const match = entry.exec(lines);
    if (match === null) return undefined;
    if (match[1] === key) return match[2] ?? '';
  }
  return '';
}
