/** agnhost's commands that print something and exit. */
import { type FileError, type Process, type Program, sleep } from '../../host/index.ts';
import { resolverConfig } from '../../host/net/resolver.ts';
import { klogHeader } from '../../k8s/client/klog.ts';
import { flagValue } from './options.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';

const printer = (text: (process: Process) => string): Program => ({
  name: 'agnhost',
  // oxlint-disable-next-line require-yield -- a coroutine that waits for nothing
  *main(process) {
    process.print(`${text(process)}\n`);
    return 0;
  },
});

const alphabet = 'bcdfghjklmnpqrstvwxz2456789';

/** Prints lines like an API server's log, evenly spread over the requested duration. */
const logsGenerator: Program = {
  name: 'agnhost',
  *main(process) {
    const { random } = process.site;
    const pick = (words: readonly string[]) => words[random.below(words.length)] ?? '';
    const total = Number(flagValue(process, 'log-lines-total', flagValue(process, 't', '0')));
    const duration = parseGoDuration(flagValue(process, 'run-duration', '0s')) ?? 0;
    for (let id = 0; id < total; id++) {
      const pod = Array.from({ length: 3 + random.below(2) }, () => pick([...alphabet])).join('');
      const url = `/api/v1/namespaces/${pick(['kube-system', 'default', 'ns'])}/pods/${pod}`;
      process.printError(
        `${klogHeader('I', process.site.clock, 1)} logs_generator.go:76] ` +
          `${id} ${pick(['GET', 'POST', 'PUT'])} ${url} ${200 + random.below(400)}\n`,
      );
      yield* sleep(duration / total);
    }
    return 0;
  },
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

const reasons: Readonly<Partial<Record<FileError, string>>> = {
  EACCES: 'permission denied',
  EROFS: 'read-only file system',
  EISDIR: 'is a directory',
};
const missing = 'no such file or directory';
const newFile = 'mount-tester new file\n';

type Report = (line: string, isSuccess?: boolean) => void;

function printContent({ files }: Process, path: string, report: Report): void {
  const text = files.read(path);
  if (text !== undefined) return report(`content of file "${path}": ${text}`);
  report(`error reading file content for "${path}": open ${path}: ${missing}`, false);
}

function writeNew(process: Process, mode: string, report: Report): void {
  const path = flagValue(process, `new_file_${mode}`, '');
  if (path === '') return;
  const error = process.files.write(path, newFile, Number.parseInt(mode, 8));
  if (error === undefined) return printContent(process, path, report);
  report(`error writing new file "${path}": open ${path}: ${reasons[error] ?? missing}`, false);
}

function printFileInfo(process: Process, flag: string, report: Report): void {
  const path = flagValue(process, flag, '');
  if (path === '') return;
  const entry = process.files.stat(path);
  if (entry === undefined || entry.type === 'link') {
    return report(`error from Stat("${path}"): stat ${path}: ${missing}`, false);
  }
  const { owner = 0, group = 0, mode } = entry;
  if (flag === 'file_owner') {
    report(`owner UID of "${path}": ${owner}`);
    return report(`owner GID of "${path}": ${group}`);
  }
  if (flag === 'file_perm')
    return report(`perms of file "${path}": ${modeText(mode & 0o777, false)}`);
  report(`mode of file "${path}": ${modeText(mode, entry.type === 'directory')}`);
}

/** Writes and inspects files, in the order that volume tests rely on. */
const mounttest: Program = {
  name: 'agnhost',
  *main(process) {
    let status = 0;
    const report: Report = (line, isSuccess = true) => {
      process.print(`${line}\n`);
      if (!isSuccess) status = 1;
    };
    for (const mode of ['0644', '0666', '0660', '0777']) writeNew(process, mode, report);
    for (const flag of ['file_mode', 'file_perm', 'file_owner'])
      printFileInfo(process, flag, report);
    const path = flagValue(process, 'file_content', '');
    if (path !== '') printContent(process, path, report);
    return yield* watch(process, status);
  },
};

/** `--file_content_in_loop`: prints a file every two seconds until `--retry_time` is over. */
function* watch(process: Process, status: number) {
  const path = flagValue(process, 'file_content_in_loop', '');
  if (path === '') return status;
  const isWaiting = flagValue(process, 'break_on_expected_content', 'true') !== 'false';
  const until = process.site.now + 1000 * Number(flagValue(process, 'retry_time', '180'));
  while (process.site.now < until) {
    const text = process.files.read(path);
    if (text === undefined) {
      process.print(`Error reading file ${path}: open ${path}: ${missing}, retrying\n`);
    } else {
      process.print(`content of file "${path}": ${text}\n`);
      if (isWaiting && text === newFile) return status;
    }
    yield* sleep(2000);
  }
  return status;
}

export const printers: Readonly<Record<string, Program>> = {
  'entrypoint-tester': printer(({ args }) => `[${args.join(' ')}]`),
  'dns-suffix': printer((process) => resolverConfig(process).search.join(',')),
  'dns-server-list': printer((process) => resolverConfig(process).servers.join(',')),
  'etc-hosts': printer(({ files }) => files.read('/etc/hosts') ?? ''),
  'logs-generator': logsGenerator,
  mounttest,
};
