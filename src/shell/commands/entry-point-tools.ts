/** The tools with which entry point scripts start their server: gosu, su-exec, tini and dumb-init. */
import { isCapable } from '../../host/permissions/identity.ts';
import type { Process, Program } from '../../host/index.ts';
import { processGroupOf } from '../../host/terminals/terminal.ts';
import { command, failWith, withErrorReporting } from '../command.ts';
import { accountId, accountName, lookupAccount } from './accounts.ts';
import { execCommand, runCommand } from './wrappers.ts';

/** Continues as `USER[:GROUP]`, given by names or ids. Returns an error message on failure. */
function switchTo(process: Process, spec: string): string | undefined {
  const { files, identity } = process;
  const [user = '', group] = spec.split(':');
  const uid = accountId(files, '/etc/passwd', user);
  if (uid === undefined) return `unable to find user ${user}: no matching entries in passwd file`;
  const name = accountName(files, '/etc/passwd', uid) ?? user;
  const account = lookupAccount(files, name);
  const gid = group ? accountId(files, '/etc/group', group) : (account?.identity.gid ?? 0);
  if (gid === undefined) return `unable to find group ${group}: no matching entries in group file`;
  if (!isCapable(identity, 'SETUID') || !isCapable(identity, 'SETGID'))
    return 'operation not permitted';
  const groups = group || account === undefined ? [gid] : account.identity.groups;
  process.changeUser(name, { ...identity, uid, gid, groups });
  process.env = { ...process.env, HOME: account?.home ?? '/' };
  return undefined;
}

/**
 * Creates a program that changes the user, and is then replaced by its command.
 *
 * Simplified (Other commands): `su-exec` has the error messages of `gosu`.
 */
const userSwitcher = (name: string): Program =>
  command(name, { simulated: '', stopsAtOperand: true }, function* (process, { operands }) {
    const [spec = '', ...words] = operands;
    if (words.length === 0) return failWith(process, 'expected USER[:GROUP] COMMAND [ARGUMENT]...');
    const problem = switchTo(process, spec);
    if (problem === undefined) return yield* execCommand(process, words);
    process.printError(`error: failed switching to "${spec}": ${problem}\n`);
    return 1;
  });

/** Runs a command as its child, and passes signals on to it, or to its whole process group. */
const superviseCommand = (process: Process, words: readonly string[], isForGroup: boolean) =>
  runCommand(process, words, {
    signalTargets: (child) => (isForGroup ? processGroupOf([child]) : [child]),
  });

const tini = command(
  'tini',
  { simulated: 'g', noEffect: 's', noted: 'v w', stopsAtOperand: true },
  function* (process, { operands, has }) {
    if (operands.length === 0) return failWith(process, 'missing command');
    return Number(yield* superviseCommand(process, operands, has('g')));
  },
);

const dumbInit = command(
  'dumb-init',
  { simulated: 'c,single-child', noted: 'v,verbose', stopsAtOperand: true },
  function* (process, { operands, has }) {
    if (operands.length === 0) return failWith(process, 'missing command');
    return Number(yield* superviseCommand(process, operands, !has('c')));
  },
);

export const entryPointTools: readonly Program[] = [
  userSwitcher('gosu'),
  userSwitcher('su-exec'),
  tini,
  dumbInit,
].map(withErrorReporting);
