/** `mount` and `chroot`. */
import {
  isCapable,
  Files,
  type Process,
  type Program,
  normalizePath,
  take,
} from '../../host/index.ts';
import { mountsOf, runtimeOf } from '../../host/runtime/index.ts';
import { command, failWith, notSimulatedError } from '../command.ts';
import { argvFor, findProgram } from '../find-program.ts';
import { ShellState } from '../state.ts';
import { sharedSink } from '../streams.ts';
import { isGnu } from './gnu.ts';
import { claimRoot } from '../../host/privileges.ts';

/** Lists the mounts. It cannot mount anything. */
const mount = command(
  'mount',
  {
    simulated: 'a,all t,types=',
    noEffect: 'B,bind l,show-labels make-rshared make-shared o,options= r,read-only v,verbose w,rw',
  },
  function* (process, { operands, has, value }) {
    if (operands.length > 0 && !claimRoot(process, 'SYS_ADMIN')) {
      if (!isGnu(process)) return failWith(process, 'permission denied (are you root?)');
      const why =
        process.identity.uid === 0 ? 'permission denied' : 'must be superuser to use mount';
      const more = 'dmesg(1) may have more information after failed mount system call.';
      return failWith(process, `${operands.at(-1)}: ${why}.\n       ${more}`, 32);
    }
    if (operands.length > 0) throw notSimulatedError('mounting a file system');
    const mounts = mountsOf(process, runtimeOf(process.machine));
    if (has('a')) {
      const listed = (process.files.read('/etc/fstab') ?? '').matchAll(/^[^#\s]+[ \t]+(\/\S*)/gm);
      const [, added] = [...listed].find(([, path]) => !mounts.some(({ at }) => at === path)) ?? [];
      if (added !== undefined) throw notSimulatedError(`mounting ${added} from /etc/fstab`);
      return 0;
    }
    for (const { device, at, type, options } of mounts) {
      if (value('t')?.split(',').includes(type) !== false)
        process.print(`${device} on ${at} type ${type} (${options})\n`);
    }
    return 0;
  },
);

/**
 * Returns the built-in programs for a new root. Its other executables name the machine's programs.
 */
function programsBelow({ machine, programs }: Process, at: string) {
  if (at === '/' && programs !== undefined) return programs;
  const sh = machine.programs.get('sh');
  return sh === undefined ? {} : { '/bin/sh': sh };
}

/**
 * `chroot /host` after `kubectl debug node/worker-1 -it --image=busybox` gives a shell on the node.
 */
const chroot = command(
  'chroot',
  { simulated: '', stopsAtOperand: true },
  function* (process, { operands: [operand, ...rest] }) {
    if (operand === undefined) return failWith(process, 'missing operand', 125);
    const at = normalizePath(operand, process.cwd);
    const { files, identity } = process;
    const problem =
      files.stat(at)?.type !== 'directory'
        ? 'No such file or directory'
        : isCapable(identity, 'SYS_CHROOT')
          ? undefined
          : 'Operation not permitted';
    if (problem !== undefined) {
      return failWith(process, `cannot change root directory to '${operand}': ${problem}`, 125);
    }
    const root = new Files();
    root.mount('/', files, at);
    const args = rest.length === 0 ? ['/bin/sh', '-i'] : rest;
    const [name = ''] = args;
    const spawn = {
      parent: process,
      files: root,
      programs: programsBelow(process, at),
      cwd: '/',
      stdin: process.stdin,
      stdout: sharedSink(process.stdout),
      stderr: sharedSink(process.stderr),
      ...(process.tty === undefined ? {} : { tty: process.tty }),
    };
    const found = findProgram(
      { ...spawn, machine: process.machine },
      new ShellState(process.env, []),
      name,
    );
    if (typeof found === 'string') {
      return failWith(process, `failed to run command '${name}': No such file or directory`, 127);
    }
    const child = process.machine.spawn({
      ...spawn,
      program: found.program,
      args: argvFor(found, args),
    });
    process.trap = (signal) => {
      child.kill(signal);
      return signal !== 'SIGINT';
    };
    return (yield* take(child.exit)) ?? child.exitCode ?? 0;
  },
);

export const mountCommands: readonly Program[] = [mount, chroot];
