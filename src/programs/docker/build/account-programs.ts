/**
 * The commands with which Dockerfiles create a user. `adduser` and `addgroup` pass their options on
 * to `useradd` and `groupadd`.
 *
 * Simplified (Docker): `adduser`, `addgroup`, `useradd` and their like work in `RUN`, but not in
 * other containers. They ask no questions, and print nothing.
 */
import type { FileTable, Process, Program } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, failWith, type ParsedArgs } from '../../../shell/command.ts';
import { userCommands } from '../../../shell/commands/machine/users.ts';

function* continueAs(process: Process, name: string, args: readonly string[]): Coroutine<number> {
  process.args = [process.program.name, ...args];
  const main = userCommands.find((program) => program.name === name)?.main;
  return main === undefined ? 127 : yield* main(process);
}

/** Translates the options that were given. `table` has pairs such as `uid:-u`. */
const translate = ({ has, value }: ParsedArgs, table: string): string[] =>
  table.split(' ').flatMap((pair) => {
    const [name = '', flag = ''] = pair.split(':');
    return has(name) ? [flag, ...(flag === '-r' ? [] : [value(name) ?? ''])] : [];
  });

function* addAccount(
  process: Process,
  words: ParsedArgs,
  args: readonly string[],
): Coroutine<number> {
  const [first, second, third] = words.operands;
  if (first === undefined || third !== undefined)
    return failWith(process, 'Only one or two names allowed.');
  if (second !== undefined) return yield* continueAs(process, 'usermod', ['-aG', second, first]);
  const tool = process.program.name === 'adduser' ? 'useradd' : 'groupadd';
  return yield* continueAs(process, tool, [...args, first]);
}

const adduser = (isBusybox: boolean): Program =>
  command(
    'adduser',
    isBusybox
      ? {
          simulated: 'u,uid= h,home= s,shell= g,gecos= G,ingroup= S,system H,no-create-home',
          noEffect: 'D,disabled-password',
        }
      : {
          simulated: 'u,uid= home= shell= gecos,comment= ingroup= gid= system no-create-home',
          noEffect: 'disabled-password disabled-login group q,quiet',
        },
    (process, words) =>
      addAccount(process, words, [
        ...translate(
          words,
          isBusybox
            ? 'u:-u h:-d s:-s g:-c G:-g S:-r'
            : 'u:-u home:-d shell:-s gecos:-c ingroup:-g gid:-g system:-r',
        ),
        words.has(isBusybox ? 'H' : 'no-create-home') ? '-M' : '-m',
      ]),
  );

const addgroup = (): Program =>
  command('addgroup', { simulated: 'g,gid= S,system' }, (process, words) =>
    addAccount(process, words, translate(words, 'g:-g S:-r')),
  );

/**
 * Returns the account commands that the real image with these files has, by path.
 * @param isStandIn whether the real image's system is unknown.
 */
export function accountProgramsFor(files: FileTable, isStandIn: boolean): Record<string, Program> {
  if (!('/bin/sh' in files)) return {};
  const isBusybox = '/bin/ash' in files;
  const programs = [
    adduser(isBusybox),
    addgroup(),
    ...(isBusybox && !isStandIn ? [] : userCommands),
  ];
  return Object.fromEntries(programs.map((program) => [`/usr/sbin/${program.name}`, program]));
}
