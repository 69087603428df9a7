/** Reads MySQL's option files, for the server and the clients. */
import type { Process } from '../../host/index.ts';
import type { GivenSetting } from '../../lib/settings.ts';
import { StartError } from '../entry-point.ts';

export const defaultSocket = '/var/run/mysqld/mysqld.sock';

const maxIncludeDepth = 10;

/** Splits `name=value`. Dashes and underscores in a name mean the same. */
export function splitOption(text: string): GivenSetting {
  const [name = '', value = ''] = text.split(/\s*=\s*(.*)/s);
  return [name.replaceAll('_', '-'), value.replace(/^(["'])(.*)\1$/s, '$2')];
}

/**
 * Returns the options of some groups, such as `mysqld`, in the order in which they apply.
 * @param paths the files to read, of which missing ones are skipped.
 */
export function readOptionFiles(
  process: Process,
  groups: readonly string[],
  paths: readonly string[],
  depth = 0,
): GivenSetting[] {
  const { files, program } = process;
  const fail = (text: string) =>
    new StartError(
      `${program.name}: ${text}\n${program.name}: [ERROR] Fatal error in defaults handling. Program aborted!`,
    );
  const options: GivenSetting[] = [];
  for (const path of depth > maxIncludeDepth ? [] : paths) {
    const entry = files.stat(path);
    if (entry?.type !== 'file' || files.isUnreadable(path)) continue;
    if ((entry.mode & 0o002) !== 0) {
      process.printError(
        `${program.name}: [Warning] World-writable config file '${path}' is ignored.\n`,
      );
      continue;
    }
    let group: string | undefined;
    for (const [index, raw] of entry.text.split('\n').entries()) {
      const line = raw.replace(/(^|\s)#.*|^\s*;.*/, '').trim();
      const [, directive, target = ''] = /^!(include|includedir)\s+(.*)/.exec(line) ?? [];
      if (directive !== undefined) {
        const names = directive === 'include' ? undefined : files.list(target);
        if (directive === 'includedir' && names === undefined)
          throw fail(`Can't read dir of '${target}' (OS errno 2 - No such file or directory)`);
        const folder = target.replace(/\/$/, '');
        const found = names
          ?.filter((name) => name.endsWith('.cnf'))
          .map((name) => `${folder}/${name}`);
        options.push(...readOptionFiles(process, groups, found ?? [target], depth + 1));
      } else if (line.startsWith('[')) group = line.slice(1, -1).trim().toLowerCase();
      else if (line !== '' && group === undefined)
        throw fail(
          `[ERROR] Found option without preceding group in config file ${path} at line ${index + 1}.`,
        );
      else if (line !== '' && groups.includes(group ?? '')) options.push(splitOption(line));
    }
  }
  return options;
}

/** The option files that are read unless `--defaults-file` names another. */
export const defaultOptionFiles = ({ env }: Process): string[] => [
  '/etc/my.cnf',
  '/etc/mysql/my.cnf',
  `${env['HOME'] ?? ''}/.my.cnf`,
];
