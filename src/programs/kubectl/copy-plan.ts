/** Plans the steps of `kubectl cp`, without touching a file or the cluster. */
import { normalizePath } from '../../host/index.ts';
import type { TarEntry } from '../../lib/formats/tar-archive.ts';
import { cmdError } from './errors.ts';

/** The side of a copy that is in a container. */
export interface Remote {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly path: string;
}

interface Local {
  readonly typed: string;
  readonly cwd: string;
}

/** A step of a copy. `path` is local and absolute, and `words` is a command for the container. */
export type CopyStep = Readonly<
  | { type: 'fail' | 'warn'; message: string }
  | { type: 'require'; path: string; message: string }
  | { type: 'test'; words: readonly string[]; ifTrue: CopyStep; ifFalse: CopyStep }
  | { type: 'send'; words: readonly string[]; path: string; name: string }
  | { type: 'receive'; words: readonly string[]; into: Local }
  | { type: 'unpack'; entry: TarEntry; path: string; shown: string; shownDirectory: string }
>;

interface Options {
  readonly container: string;
  readonly 'no-preserve': boolean;
  readonly retries: number;
}

/** Matches a local path, or `[namespace/]pod:path`. */
const operand = /^(?!:)(?:(?<local>[^:]*)|(?:(?<namespace>[^:/]*)\/)?(?<pod>[^:/]*):(?<path>.*))$/s;

function parseOperand(text = ''): Omit<Remote, 'container'> {
  const groups = operand.exec(text)?.groups;
  if (groups === undefined)
    throw cmdError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  const { local, namespace = '', pod = '', path = text } = groups;
  const trimmed = path.replace(/(.)\/$/s, '$1');
  return { namespace, pod, path: local === undefined ? trimmed.replaceAll('\\', '/') : trimmed };
}

export function planCopy(
  args: readonly string[],
  options: Options,
  defaults: { readonly namespace: string; readonly cwd: string },
): { readonly remote: Remote; readonly steps: readonly CopyStep[] } {
  const [from, to] = [parseOperand(args[0]), parseOperand(args[1])];
  const [{ path: typed, pod: secondPod }, { namespace, pod, path }] = to.pod
    ? [from, to]
    : [to, from];
  if (secondPod !== '') throw cmdError('one of src or dest must be a local file specification');
  if (typed === '' || path === '') throw cmdError('filepath can not be empty');
  if (pod === '') throw cmdError('one of src or dest must be a remote file specification');
  const { container, retries } = options;
  const remote = { namespace: namespace || defaults.namespace, pod, container, path };
  const { cwd } = defaults;

  if (from.pod !== '') {
    const pack = ['tar', 'cf', '-', path];
    const words = retries === 0 ? pack : ['sh', '-c', `${pack.join(' ')} | tail -c+0`];
    return { remote, steps: [{ type: 'receive', words, into: { typed, cwd } }] };
  }
  const source = normalizePath(typed, cwd);
  const flags = options['no-preserve'] ? ['--no-same-permissions', '--no-same-owner'] : [];
  const sendTo = (target: string): CopyStep => ({
    type: 'send',
    words: ['tar', ...flags, '-xmf', '-', '-C', directoryOf(target)],
    path: source,
    name: baseOf(target),
  });
  const steps: CopyStep[] = [
    { type: 'require', path: source, message: `${typed} doesn't exist in local filesystem` },
    {
      type: 'test',
      words: ['test', '-d', path],
      ifTrue: sendTo(clean(`${path}/${baseOf(clean(typed))}`)),
      ifFalse: sendTo(clean(path)),
    },
  ];
  return { remote, steps };
}

/** Returns one step for each entry of a container's archive, which cannot be trusted. */
export function planUnpacking(
  entries: readonly TarEntry[],
  remote: Remote,
  { typed, cwd }: Local,
): CopyStep[] {
  // tar removes leading slashes and `../` from the names that it packs.
  const top = clean(remote.path.replace(/^\/+/, '')).replace(/^(\.\.?(\/|$))+/, '');
  const [namespace, pod, source] = [remote.namespace, remote.pod, remote.path].map((text) =>
    JSON.stringify(text),
  );
  const hints = [
    ` (consider using "kubectl exec -n ${namespace} ${pod} -- tar cf - ${source} | tar xf -")`,
  ];
  return entries.map((entry): CopyStep => {
    if (!entry.name.startsWith(top)) return { type: 'fail', message: 'tar contents corrupted' };
    const shown = clean(`${typed}/${entry.name.slice(top.length)}`);
    const path = normalizePath(shown, cwd);
    if (!isBelow(path, normalizePath(typed, cwd)))
      return { type: 'warn', message: `file "${shown}" is outside target destination, skipping` };
    if (entry.type === 'link')
      return {
        type: 'warn',
        message: `skipping symlink: "${shown}" -> "${entry.text}"${hints.pop() ?? ''}`,
      };
    const shownDirectory = entry.type === 'file' ? directoryOf(shown) : shown;
    return { type: 'unpack', entry, path, shown, shownDirectory };
  });
}

const isBelow = (path: string, directory: string): boolean =>
  path === directory || directory === '/' || path.startsWith(`${directory}/`);

/** Go's path.Clean. */
function clean(path: string): string {
  const isAbsolute = path.startsWith('/');
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') parts.push(part);
    else if (parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (!isAbsolute) parts.push(part);
  }
  return isAbsolute ? `/${parts.join('/')}` : parts.join('/') || '.';
}

const baseOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1) || '/';

const directoryOf = (path: string): string =>
  path.includes('/') ? clean(path.slice(0, path.lastIndexOf('/') + 1)) : '.';
