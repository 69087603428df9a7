/**
 * `lsns` and `nsenter` (util-linux 2.39).
 *
 * Simplified (Linux; note nsenterProcesses): After `nsenter -p`, `ps` shows the target's processes. On Linux that takes
 * `-m` as well, because `ps` reads /proc.
 */
import { isCapable, type Process, type Program, take } from '../../host/index.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import {
  enterNamespaces,
  namespacesOf,
  type NamespaceType,
  namespaceTypes,
  utsHostname,
} from '../../host/runtime/namespaces.ts';
import { command, failWith, notSimulatedError } from '../command.ts';
import { argvFor, findProgram } from '../processes/find-program.ts';
import { ShellState } from '../state.ts';
import { sharedSink } from '../streams/streams.ts';
import { commandLine, visibleProcesses } from './ps.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

const lsns = command(
  'lsns',
  { simulated: 'n,noheadings o,output= p,task= t,type=', noEffect: 'l,list u,notruncate' },
  function* (process, { operands, has, value, values }) {
    if (operands.length > 0) throw notSimulatedError('listing the processes of one namespace');
    const unknown = values('t').find((type) => !namespaceTypes().includes(type as NamespaceType));
    if (unknown !== undefined) return failWith(process, `unknown namespace type: ${unknown}`);
    const all = ['NS', 'TYPE', 'NPROCS', 'PID', 'USER', 'COMMAND'];
    const headings = value('o')?.toUpperCase().split(',') ?? all;
    const other = headings.find((name) => !all.includes(name));
    if (other !== undefined) throw notSimulatedError(`the column ${other}`);
    const { uid } = process.identity;
    const groups = new Map<number, { type: string; members: Process[] }>();
    for (const one of visibleProcesses(process)) {
      if (uid !== 0 && one.identity.uid !== uid) continue;
      for (const [type, id] of Object.entries(namespacesOf(one, runtimeOf(process.machine))))
        groups.set(id, { type, members: [...(groups.get(id)?.members ?? []), one] });
    }
    const rows = [...groups]
      .filter(([, { type }]) => !has('t') || values('t').includes(type))
      .filter(
        ([, { members }]) =>
          !has('p') || members.some((one) => String(one.pidFor(process)) === value('p')),
      )
      .sort(([a], [b]) => a - b)
      .map(([id, { type, members }]) => {
        const first = members[0] as Process;
        return [
          id,
          type,
          members.length,
          first.pidFor(process),
          first.user,
          commandLine(first),
        ].map(String);
      });
    if (rows.length === 0) return 0;
    const table = has('n') ? rows : [all, ...rows];
    for (const row of table) {
      const cells = headings.map((name) => {
        const at = all.indexOf(name);
        const width = table.reduce((most, one) => Math.max(most, one[at]?.length ?? 0), 0);
        return row[at]?.[/^(NS|NPROCS|PID)$/.test(name) ? 'padStart' : 'padEnd'](width);
      });
      process.print(`${cells.join(' ').trimEnd()}\n`);
    }
    return 0;
  },
);

/** Returns the spawn options that follow from a process's mount namespace. */
const mountContextOf = ({ files, programs, container }: Process) => ({
  files,
  ...(programs === undefined ? {} : { programs }),
  ...(container === undefined ? {} : { container }),
});

const nsenter = command(
  'nsenter',
  {
    simulated: 'a,all cgroup,C ipc,i mount,m net,n pid,p t,target= uts,u',
    stopsAtOperand: true,
  },
  function* (process, { operands, has, value }) {
    const { machine, identity, env, user, stdin, tty } = process;
    const types = namespaceTypes().filter((type) => has('a') || has(type.replace('mnt', 'mount')));
    const [first] = types;
    if (first === undefined) return failWith(process, 'no namespace specified');
    if (!has('t'))
      return failWith(process, `neither filename nor target pid supplied for ns/${first}`);
    const target = machine.processByPid(Number(value('t')), process);
    if (target === undefined || !claimRoot(process)) {
      const why = target === undefined ? 'No such file or directory' : 'Permission denied';
      return failWith(process, `cannot open /proc/${value('t')}/ns/${first}: ${why}`);
    }
    if (!isCapable(identity, 'SYS_ADMIN'))
      return failWith(
        process,
        `reassociate to namespace 'ns/${first}' failed: Operation not permitted`,
      );
    if (types.includes('pid') && !types.includes('mnt')) showNote(process, 'nsenterProcesses');
    const ownerOf = (type: NamespaceType) => (types.includes(type) ? target : process);
    const root = ownerOf('mnt');
    const cwd = root === process ? process.cwd : '/';
    const args = operands.length > 0 ? operands : [env['SHELL'] ?? '/bin/sh'];
    const { files, programs } = root;
    const found = findProgram(
      { cwd, files, machine, programs },
      new ShellState(env, []),
      args[0] ?? '',
    );
    if (typeof found === 'string')
      return failWith(process, `failed to execute ${args[0]}: No such file or directory`, 127);
    const child = machine.spawn({
      program: found.program,
      args: argvFor(found, args),
      // A child would inherit its parent's container, which a process of the machine must leave.
      ...(root.container === undefined && process.container !== undefined
        ? {}
        : { parent: process }),
      ...mountContextOf(root),
      net: ownerOf('net').net,
      pidNamespace: ownerOf('pid').pidNamespace ?? 'host',
      env,
      cwd,
      user,
      identity,
      stdin,
      stdout: sharedSink(process.stdout),
      stderr: sharedSink(process.stderr),
      ...(tty === undefined ? {} : { tty }),
    });
    const namespaces = { ...namespacesOf(process, runtimeOf(machine)) };
    for (const type of types) namespaces[type] = namespacesOf(target, runtimeOf(machine))[type];
    enterNamespaces(child, {
      namespaces,
      hostname: utsHostname(ownerOf('uts'), runtimeOf(machine)),
    });
    process.trap = (signal) => {
      child.kill(signal);
      return signal !== 'SIGINT';
    };
    process.onExit(() => child.kill('SIGHUP'));
    return (yield* take(child.exit)) ?? child.exitCode ?? 0;
  },
);

export const namespaceCommands: readonly Program[] = [lsns, nsenter];
