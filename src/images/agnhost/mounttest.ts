/** `agnhost mounttest`, which creates and describes files to test a volume. */
import type { FileEntry } from '../../host/files/files.ts';
import { type Process, type Program, sleep } from '../../host/index.ts';
import { flagValue } from './options.ts';

/** Acts on a path. Returns the lines to print, or an error message. */
type FileAction = (process: Process, path: string) => readonly string[] | string;

const newText = 'mount-tester new file\n';
const notFound = 'no such file or directory';
const writeErrors: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EROFS: 'read-only file system',
  EISDIR: 'is a directory',
};

/** Go's `os.FileMode`: `-rw-r--r--`, `dtrwxrwxrwx`. */
function modeText(mode: number, isDirectory: boolean): string {
  const bits = [...'rwxrwxrwx'].map((letter, at) =>
    ((mode >> (8 - at)) & 1) === 1 ? letter : '-',
  );
  const special = [...'ugt'].filter((_, at) => (mode & (0o4000 >> at)) !== 0);
  const kind = `${isDirectory ? 'd' : ''}${special.join('')}`;
  return `${kind === '' ? '-' : kind}${bits.join('')}`;
}

const contentLine = (path: string, text: string): string => `content of file "${path}": ${text}`;

const showContent: FileAction = ({ files }, path) => {
  const text = files.read(path);
  return text === undefined
    ? `error reading file content for "${path}": open ${path}: ${notFound}`
    : [contentLine(path, text)];
};

const createWith =
  (mode: number): FileAction =>
  (process, path) => {
    const error = process.files.write(path, newText, mode);
    return error === undefined
      ? showContent(process, path)
      : `error writing new file "${path}": open ${path}: ${writeErrors[error] ?? notFound}`;
  };

/** Defines an action that prints facts about a file, each after its label. */
const showFacts =
  (
    factsOf: (entry: Exclude<FileEntry, { type: 'link' }>) => Record<string, string | number>,
  ): FileAction =>
  ({ files }, path) => {
    const entry = files.stat(path);
    return entry === undefined || entry.type === 'link'
      ? `error from Stat("${path}"): stat ${path}: ${notFound}`
      : Object.entries(factsOf(entry)).map(([label, value]) => `${label} "${path}": ${value}`);
  };

/** The action of each flag. Volume tests rely on this order. */
const actions: Readonly<Record<string, FileAction>> = {
  new_file_0644: createWith(0o644),
  new_file_0666: createWith(0o666),
  new_file_0660: createWith(0o660),
  new_file_0777: createWith(0o777),
  file_mode: showFacts(({ mode, type }) => ({
    'mode of file': modeText(mode, type === 'directory'),
  })),
  file_perm: showFacts(({ mode }) => ({ 'perms of file': modeText(mode & 0o777, false) })),
  file_owner: showFacts(({ owner = 0, group = 0 }) => ({
    'owner UID of': owner,
    'owner GID of': group,
  })),
  file_content: showContent,
};

export const mounttest: Program = {
  name: 'agnhost',
  *main(process) {
    const results = Object.entries(actions).map(([flag, act]) => {
      const path = flagValue(process, flag, '');
      const result = path === '' ? [] : act(process, path);
      for (const line of [result].flat()) process.print(`${line}\n`);
      return result;
    });

    const watched = flagValue(process, 'file_content_in_loop', '');
    const endMs = process.site.now + Number(flagValue(process, 'retry_time', '180')) * 1000;
    const stopsEarly = flagValue(process, 'break_on_expected_content', 'true') !== 'false';
    const missing = `Error reading file ${watched}: open ${watched}: ${notFound}, retrying`;
    while (watched !== '' && process.site.now < endMs) {
      const text = process.files.read(watched);
      process.print(`${text === undefined ? missing : contentLine(watched, text)}\n`);
      if (stopsEarly && text === newText) break;
      yield* sleep(2000);
    }
    return results.some((result) => typeof result === 'string') ? 1 : 0;
  },
};
