/** Creates the users and groups that a missing base image has, or that a skipped step would have added. */
import type { Files } from '../../../host/files/files.ts';
import { accountId } from '../../../shell/commands/accounts.ts';

const commonIds: ReadonlyMap<string, number> = new Map([
  ['root', 0],
  ['www-data', 33],
  ['nonroot', 65_532],
  ['nobody', 65_534],
  ['nogroup', 65_534],
]);

/** Returns the id that a skipped `useradd` or `groupadd` gives to a name. */
function idInSteps(steps: Iterable<string>, name: string, isUser: boolean): number | undefined {
  const pattern = isUser
    ? /\b(?:useradd|adduser)\b.* (?:-\w*u|--uid)[ =]?(\d+)/
    : /\b(?:groupadd|addgroup)\b.* (?:-\w*g|--gid)[ =]?(\d+)/;
  const commands = [...steps].flatMap((step) => step.split(/[;&\n]/));
  const [id] = commands.flatMap((command) =>
    command.split(/\s+/).includes(name) ? (pattern.exec(command)?.[1] ?? []) : [],
  );
  return id === undefined ? undefined : Number(id);
}

function freeId(files: Files, path: string): number {
  let id = 1_000;
  while (files.read(path)?.includes(`:x:${id}:`)) id += 1;
  return id;
}

/** Adds the names in `USER[:GROUP]` that the files lack. */
export function assumeAccounts(files: Files, ownership: string, steps: Iterable<string>): void {
  const [user = '', group] = ownership.split(':');
  const add = (path: string, name: string, rest: (id: number) => string): void => {
    if (!/^[\w.-]+$/.test(name) || accountId(files, path, name) !== undefined) return;
    const id =
      idInSteps(steps, name, path === '/etc/passwd') ?? commonIds.get(name) ?? freeId(files, path);
    files.makeDirectory('/etc');
    files.write(path, `${files.read(path) ?? ''}${name}:x:${id}:${rest(id)}\n`);
  };
  add('/etc/passwd', user, (id) => `${id}::/home/${user}:/bin/sh`);
  if (group !== undefined) add('/etc/group', group, () => '');
}
