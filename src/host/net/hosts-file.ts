/** One line of /etc/hosts: an address and its names. See hosts(5). */
import type { Files } from '../files/files.ts';

interface HostsLine {
  readonly ip: string;
  readonly names: readonly string[];
}

/** The file that was parsed last. All machines of a large world have the same long one. */
let last: { readonly text: string; readonly lines: readonly HostsLine[] } = { text: '', lines: [] };

export function readHosts(files: Files, path = '/etc/hosts'): readonly HostsLine[] {
  const text = files.read(path) ?? '';
  if (text !== last.text) last = { text, lines: text.split('\n').flatMap(parseLine) };
  return last.lines;
}

function parseLine(line: string): HostsLine[] {
  const [ip = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
  return names.length === 0 ? [] : [{ ip, names }];
}
