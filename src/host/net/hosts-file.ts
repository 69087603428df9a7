/** One line of /etc/hosts: an address and its names. See hosts(5). */
import type { Files } from '../files.ts';

interface HostsLine {
  readonly ip: string;
  readonly names: readonly string[];
}

export function readHosts(files: Files, path = '/etc/hosts'): readonly HostsLine[] {
  return (files.read(path) ?? '').split('\n').flatMap((line) => {
    const [ip = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    return names.length === 0 ? [] : [{ ip, names }];
  });
}
