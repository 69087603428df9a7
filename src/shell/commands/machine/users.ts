/**
 * `useradd`, `usermod` and related commands (shadow 4.13), which edit /etc/passwd and /etc/group.
 *
 * Simplified (Linux; note sudoCommands): Users have no passwords, and every login shell is bash. A user who is listed
 * in sudoers may run any command.
 */
import type { Files, Process, Program } from '../../../host/index.ts';
import { command, failWith, type ParsedArgs } from '../../command.ts';
import { lookupAccount, accountName, readAccountRows } from '../accounts.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';

type Row = string[];

/** A failure of an account command, with its exit code. */
class AccountError extends Error {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** The rows of /etc/passwd and /etc/group while a command edits them. */
interface Tables {
  readonly user: Row[];
  readonly group: Row[];
}

const named = (rows: readonly Row[], name: string): Row | undefined =>
  rows.find(([own]) => own === name);

function find(tables: Tables, kind: keyof Tables, word: string): Row {
  const row = tables[kind].find(
    ([name, , id]) => name === word || (kind === 'group' && id === word),
  );
  if (row === undefined) throw new AccountError(6, `${kind} '${word}' does not exist`);
  return row;
}

/**
 * Returns the requested id, or the next free one: from 1000 up, or from 999 down for system
 * accounts.
 */
function allocateId(
  tables: Tables,
  kind: keyof Tables,
  asked: string | undefined,
  isSystem: boolean,
): string {
  const taken = tables[kind].map(([, , id]) => Number(id));
  if (asked === undefined) {
    return String(
      isSystem
        ? Math.min(1000, ...taken.filter((id) => id > 100)) - 1
        : Math.max(999, ...taken.filter((id) => id < 60_000)) + 1,
    );
  }
  if (!/^\d+$/.test(asked)) throw new AccountError(3, `invalid ${kind} ID '${asked}'`);
  if (!taken.includes(Number(asked))) return asked;
  throw new AccountError(
    4,
    kind === 'user' ? `UID ${asked} is not unique` : `GID '${asked}' already exists`,
  );
}

function checkNew(tables: Tables, kind: keyof Tables, name: string): void {
  if (named(tables[kind], name)) throw new AccountError(9, `${kind} '${name}' already exists`);
  if (/^\w[\w.-]{0,31}$/.test(name)) return;
  throw new AccountError(
    3,
    kind === 'user'
      ? `invalid user name '${name}': use --badname to ignore`
      : `'${name}' is not a valid group name`,
  );
}

/** Adds a user to the groups `a,b`. Unless `isAdded`, also removes the user from all others. */
function setGroups(tables: Tables, user: string, groups: string, isAdded = false): void {
  const wanted = groups
    .split(',')
    .filter(Boolean)
    .map((word) => find(tables, 'group', word));
  for (const row of isAdded ? wanted : tables.group) {
    const others = (row[3] ?? '').split(',').filter((member) => member && member !== user);
    row[3] = [...others, ...(wanted.includes(row) ? [user] : [])].join();
  }
}

type Edit = (tables: Tables, name: string, words: ParsedArgs, files: Files) => void;

const useradd: Edit = (tables, name, { has, value }, files) => {
  checkNew(tables, 'user', name);
  const uid = allocateId(tables, 'user', value('u'), has('r'));
  if (!has('g')) {
    if (named(tables.group, name))
      throw new AccountError(
        9,
        `group ${name} exists - if you want to add this user to that group, use -g.`,
      );
    const isFree = tables.group.every(([, , id]) => id !== uid);
    tables.group.push([
      name,
      'x',
      isFree ? uid : allocateId(tables, 'group', undefined, has('r')),
      '',
    ]);
  }
  const [, , gid = ''] = find(tables, 'group', value('g') ?? name);
  setGroups(tables, name, value('G') ?? '');
  const isRedHat = files.stat('/etc/redhat-release') !== undefined;
  const home = value('d') ?? `/home/${name}`;
  tables.user.push([
    name,
    'x',
    uid,
    gid,
    value('c') ?? '',
    home,
    value('s') ?? (isRedHat ? '/bin/bash' : '/bin/sh'),
  ]);
  if (files.stat(home) || !(has('m') || (isRedHat && !has('M') && !has('r')))) return;
  files.makeDirectory(home);
  files.setAttributes(home, {
    owner: Number(uid),
    group: Number(gid),
    mode: isRedHat ? 0o700 : 0o750,
  });
};

const usermod: Edit = (tables, name, { has, value }) => {
  const row = find(tables, 'user', name);
  const [group, groups] = [value('g'), value('G')];
  if (groups !== undefined) setGroups(tables, name, groups, has('a'));
  const fields = [group && find(tables, 'group', group)[2], value('c'), value('d'), value('s')];
  for (const [at, field] of fields.entries()) if (field !== undefined) row[3 + at] = field;
};

const userdel: Edit = (tables, name, { has }, files) => {
  const row = find(tables, 'user', name);
  const [, , uid, gid, , home = ''] = row;
  tables.user.splice(tables.user.indexOf(row), 1);
  setGroups(tables, name, '');
  const own = named(tables.group, name);
  if (own && own[2] === gid && !own[3]) tables.group.splice(tables.group.indexOf(own), 1);
  const entry = files.stat(home);
  if (has('r') && entry?.type === 'directory' && entry.owner === Number(uid)) files.remove(home);
};

const groupadd: Edit = (tables, name, { has, value }) => {
  if (has('f') && named(tables.group, name)) return;
  checkNew(tables, 'group', name);
  tables.group.push([name, 'x', allocateId(tables, 'group', value('g'), has('r')), '']);
};

const groupdel: Edit = (tables, name) => {
  const row = find(tables, 'group', name);
  const [user] = tables.user.find(([, , , gid]) => gid === row[2]) ?? [];
  if (user) throw new AccountError(8, `cannot remove the primary group of user '${user}'`);
  tables.group.splice(tables.group.indexOf(row), 1);
};

/** Runs an edit, and writes both files only if it succeeds. */
function apply(process: Process, tool: string, edit: Edit, words: ParsedArgs): number {
  const { files, machine } = process;
  const [name, more] = words.operands;
  const isOfUser = tool.startsWith('user');
  if (name === undefined || more !== undefined) {
    process.printError(`Usage: ${tool} [options] ${isOfUser ? 'LOGIN' : 'GROUP'}\n`);
    return 2;
  }
  if (!claimRoot(process)) {
    failWith(process, 'Permission denied.');
    return failWith(
      process,
      `cannot lock /etc/${isOfUser ? 'passwd' : 'group'}; try again later.`,
      isOfUser ? 1 : 10,
    );
  }
  const busy =
    edit === userdel &&
    !words.has('f') &&
    [...machine.processes.values()].find(({ user, container }) => user === name && !container);
  if (busy) return failWith(process, `user ${name} is currently used by process ${busy.pid}`, 8);
  const tables = {
    user: readAccountRows(files, '/etc/passwd'),
    group: readAccountRows(files, '/etc/group'),
  };
  try {
    edit(tables, name, words, files);
  } catch (problem) {
    if (!(problem instanceof AccountError)) throw problem;
    return failWith(process, problem.message, problem.code);
  }
  const text = (rows: readonly Row[]) => rows.map((row) => `${row.join(':')}\n`).join('');
  files.write('/etc/passwd', text(tables.user));
  files.write('/etc/group', text(tables.group));
  return 0;
}

const editor = (name: string, edit: Edit, simulated: string, noEffect = ''): Program =>
  command(name, { simulated, noEffect }, function* (process, words) {
    return apply(process, name, edit, words);
  });

const groups = command('groups', { simulated: '' }, function* (process, { operands: [user] }) {
  const { files } = process;
  const identity = user === undefined ? process.identity : lookupAccount(files, user)?.identity;
  if (identity === undefined) return failWith(process, `‘${user}’: no such user`);
  const names = [...new Set(identity.groups)].map(
    (id) => accountName(files, '/etc/group', id) ?? id,
  );
  process.print(`${user === undefined ? '' : `${user} : `}${names.join(' ')}\n`);
  return 0;
});

/** The account commands, which every machine has. */
export const userCommands: readonly Program[] = [
  editor(
    'useradd',
    useradd,
    'c,comment= d,home-dir= g,gid= G,groups= m,create-home M,no-create-home r,system s,shell= u,uid=',
    'l,no-log-init U,user-group',
  ),
  editor('usermod', usermod, 'a,append c,comment= d,home= g,gid= G,groups= s,shell='),
  editor('userdel', userdel, 'f,force r,remove'),
  editor('groupadd', groupadd, 'f,force g,gid= r,system'),
  editor('groupdel', groupdel, ''),
  groups,
];
