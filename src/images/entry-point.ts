/** The steps that the entry point scripts of the official images share. */
import { errnoMessage } from '../host/files/errno.ts';
import { isCapable, normalizePath, type Process, type Program } from '../host/index.ts';
import type { Coroutine } from '../kernel/index.ts';

/** Ends a server that cannot start. The message is its last output. */
export class StartError extends Error {
  readonly code: number;

  constructor(message: string, code = 1) {
    super(message);
    this.code = code;
  }
}

/** Prints the message of a `StartError`, and returns its exit code. Rethrows other errors. */
export function reportStartError(process: Process, problem: unknown): number {
  if (!(problem instanceof StartError)) throw problem;
  if (problem.message !== '') process.printError(`${problem.message}\n`);
  return problem.code;
}

/** Runs a server's coroutine, and turns a `StartError` into its exit code. */
export function* catchStartError(process: Process, main: Coroutine<number>): Coroutine<number> {
  try {
    return yield* main;
  } catch (problem) {
    return reportStartError(process, problem);
  }
}

/** Whether the process was started through the image's entry point, which `command` replaces. */
export const isEntryPoint = ({ args }: Process): boolean =>
  args[0]?.endsWith('docker-entrypoint.sh') ?? false;

/** Returns a `becomes` for an entry point that runs any command other than its server as it is. */
export const otherCommand =
  (...servers: readonly string[]): NonNullable<Program['becomes']> =>
  ([script = '', ...words]) => {
    const [first = '-'] = words;
    const isServer = first.startsWith('-') || first.endsWith('.conf') || servers.includes(first);
    return isServer || !script.endsWith('docker-entrypoint.sh') ? undefined : words;
  };

/**
 * Replaces the entry point's command line with the server's, as its last `exec` does. Returns
 * whether the process was started through the entry point.
 */
export function leaveEntryPoint(process: Process, server: string, alias = server): boolean {
  if (!isEntryPoint(process)) return false;
  const isNamed = [server, alias].includes(process.args[1] ?? '');
  process.args = [server, ...process.args.slice(isNamed ? 2 : 1)];
  return true;
}

/** Returns a variable's value, or the contents of the file that `NAME_FILE` names. */
export function readVariable(
  { env, files }: Process,
  name: string,
  describeConflict: () => string,
): string | undefined {
  const [value = '', path = ''] = [env[name], env[`${name}_FILE`]];
  if (value !== '' && path !== '') throw new StartError(describeConflict());
  if (path === '') return value === '' ? undefined : value;
  const text = files.read(path);
  if (text !== undefined && !files.isUnreadable(path)) return text.replace(/\n+$/, '') || undefined;
  const error = errnoMessage(text === undefined ? 'ENOENT' : 'EACCES');
  throw new StartError(`/usr/local/bin/docker-entrypoint.sh: ${path}: ${error}`);
}

/** Creates directories like `mkdir -p`, in a script that ends at the first error. */
export function makeDirectories({ files }: Process, paths: readonly string[]): void {
  for (const path of paths) {
    const error = files.makeDirectory(path);
    if (error !== undefined)
      throw new StartError(`mkdir: cannot create directory '${path}': ${errnoMessage(error)}`);
  }
}

/** Returns the ids of an account in the container's /etc/passwd, by name or uid. */
export function findAccount(
  { files }: Process,
  user: string,
): { readonly name: string; readonly uid: number; readonly gid: number } | undefined {
  const lines = (files.read('/etc/passwd') ?? '').split('\n').map((line) => line.split(':'));
  const [name, , uid, gid] = lines.find(([one, , id]) => one === user || id === user) ?? [];
  return name === undefined ? undefined : { name, uid: Number(uid), gid: Number(gid) };
}

/** Gives everything below the paths to a user, like `chown -R`. Returns chown's error messages. */
export function changeOwner(process: Process, user: string, paths: readonly string[]): string[] {
  const { files, identity, cwd } = process;
  const owner = findAccount(process, user)?.uid ?? 0;
  return paths.flatMap((path) => {
    const at = normalizePath(path, cwd);
    const entry = files.entry(at);
    if (entry === undefined || entry.type === 'link') return [];
    const change = () =>
      isCapable(identity, 'CHOWN') ? files.setAttributes(at, { owner }) : 'EPERM';
    const error = entry.owner === owner ? undefined : change();
    const children = (files.list(at) ?? []).map((name) => `${path}/${name}`);
    return [
      ...(error === undefined
        ? []
        : [`chown: changing ownership of '${path}': ${errnoMessage(error)}`]),
      ...changeOwner(process, user, children),
    ];
  });
}

/** Like `changeOwner`, in a script that ends at the first error. */
export function requireOwner(process: Process, user: string, paths: readonly string[]): void {
  const errors = changeOwner(process, user, paths);
  if (errors.length > 0) throw new StartError(errors.join('\n'));
}

/** Continues as another user, like `gosu`. */
export function switchUser(process: Process, user: string): void {
  const account = findAccount(process, user);
  const isAllowed = ['SETUID', 'SETGID'].every((name) => isCapable(process.identity, name));
  if (account === undefined || !isAllowed) {
    const reason = isAllowed
      ? `unable to find user ${user}: no matching entries in passwd file`
      : 'operation not permitted';
    throw new StartError(`error: failed switching to "${user}": ${reason}`);
  }
  process.changeUser(user, { uid: account.uid, gid: account.gid, groups: [account.gid] });
}

/** Returns the error of creating a file in a directory, if there is one. Leaves no file behind. */
export function creationError({ files }: Process, directory: string): string | undefined {
  const path = `${directory}/.write-test`;
  return files.write(path, '') ?? files.remove(path);
}
