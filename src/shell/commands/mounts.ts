/** `mount` and `chroot`. */
import {
  isCapable,
  Files,
  type Process,
  type Program,
  normalizePath,
  programIn,
  take,
} from '../../host/index.ts';
import { mountsOf, runtimeOf } from '../../host/runtime/index.ts';
import { command, failWith, notSimulatedError, type ParsedArgs } from '../command.ts';
import { argvFor, findProgram } from '../processes/find-program.ts';
import { ShellState } from '../state.ts';
import { sharedSink } from '../streams/streams.ts';
import { isGnu } from './gnu.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';
import { type FstabEntry, isNfs, readFstab } from '../../host/files/fstab.ts';
import type { Coroutine } from '../../kernel/index.ts';

/** The last line of util-linux's errors. */
const seeDmesg = '\n       dmesg(1) may have more information after failed mount system call.';

/** Mounts one file system with its helper program. */
function* mountEntry(process: Process, entry: FstabEntry): Coroutine<number> {
  const { device, at, type, options } = entry;
  const { machine, files } = process;
  if (!isNfs(entry) || process.container !== undefined)
    throw notSimulatedError(
      `mounting ${isNfs(entry) ? 'in a container' : 'a file system other than NFS'}`,
    );
  const name = type === 'nfs4' ? 'mount.nfs4' : 'mount.nfs';
  const program = machine.programs.get(programIn(files.read(`/usr/sbin/${name}`) ?? '') ?? '');
  if (program === undefined) {
    const why =
      files.stat(normalizePath(at, process.cwd)) === undefined
        ? 'mount point does not exist.'
        : 'bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.';
    return failWith(process, `${at}: ${why}${seeDmesg}`, 32);
  }
  const helper = machine.spawn({
    program,
    args: [name, device, at, '-o', options],
    parent: process,
    stdout: sharedSink(process.stdout),
    stderr: sharedSink(process.stderr),
  });
  process.onExit(() => helper.kill('SIGKILL'));
  return (yield* take(helper.exit)) ?? 1;
}

function refuseUser(process: Process, path: string): number {
  if (!isGnu(process)) return failWith(process, 'permission denied (are you root?)');
  const why = process.identity.uid === 0 ? 'permission denied' : 'must be superuser to use mount';
  return failWith(process, `${path}: ${why}.${seeDmesg}`, 32);
}

/** Returns what the operands ask to mount. A single one is looked up in /etc/fstab. */
function askedEntry(
  { files, cwd }: Process,
  { operands, has, value, values }: ParsedArgs,
): FstabEntry | undefined {
  const [first = '', second] = operands;
  const entry =
    second === undefined
      ? readFstab(files).find(
          ({ device, at }) => device === first || at === normalizePath(first, cwd),
        )
      : { device: first, at: second, type: value('t') ?? 'auto', options: 'rw' };
  const options = [entry?.options, ...values('o'), ...(has('r') ? ['ro'] : [])].join(',');
  return entry && { ...entry, options };
}

/** Simplified (Linux): `mount` can mount only NFS, and only on a machine. */
const mount = command(
  'mount',
  {
    simulated: 'a,all o,options= r,read-only t,types=',
    noEffect: 'B,bind l,show-labels make-rshared make-shared v,verbose w,rw',
  },
  function* (process, words) {
    const { operands, has, value } = words;
    const last = operands.at(-1);
    if (last !== undefined) {
      if (!claimRoot(process, 'SYS_ADMIN')) return refuseUser(process, last);
      const isChange = /\b(remount|r?bind)\b/.test(words.values('o').join(','));
      if (isChange || ['B', 'make-rshared', 'make-shared'].some((option) => has(option)))
        throw notSimulatedError('changing or binding a mount');
      const entry = askedEntry(process, words);
      if (entry === undefined) return failWith(process, `${last}: can't find in /etc/fstab.`);
      return yield* mountEntry(process, entry);
    }
    const mounts = mountsOf(process, runtimeOf(process.machine));
    const isAsked = ({ type }: { readonly type: string }): boolean =>
      value('t')?.split(',').includes(type) !== false;
    if (!has('a')) {
      for (const { device, at, type, options } of mounts.filter(isAsked))
        process.print(`${device} on ${at} type ${type} (${options})\n`);
      return 0;
    }
    let status = 0;
    for (const entry of readFstab(process.files).filter(isAsked)) {
      const { at, options } = entry;
      if (mounts.some((one) => one.at === at) || options.split(',').includes('noauto')) continue;
      if (!isNfs(entry)) throw notSimulatedError(`mounting ${at} from /etc/fstab`);
      const mayMount = claimRoot(process, 'SYS_ADMIN');
      status = (mayMount ? yield* mountEntry(process, entry) : refuseUser(process, at)) || status;
    }
    return status;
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
