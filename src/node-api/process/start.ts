/** The properties of the global `process`. */
import type EventEmitter from 'events';
import path from 'path';
import type { ProcessStart } from '../../images/node/process-start.ts';
import { parseEnv } from '../builtins/util-module.ts';
import { callHost } from '../engine.ts';
import { missingFunctions, nodeError } from '../errors.ts';
import { nextTick, now, onHostEvent } from '../event-loop.ts';
import { parseMode, readText, systemCall } from '../fs/system-calls.ts';
import { writeOutput } from '../globals/console.ts';
import { performance, startPerformanceClock } from '../globals/performance.ts';
import { isBuiltin, loadBuiltin } from '../loader/builtins.ts';
import { os } from '../builtins/os.ts';
import { exit } from './exit.ts';
import { inputStream, outputStream, terminal } from './stdio.ts';

const events: EventEmitter = process;
const variables: Record<string, string> = {};
let directory = '/';

const nanoseconds = (): number => Math.round(now() * 1e6);

function hrtime([seconds, nanos]: [number, number] = [0, 0]): [number, number] {
  const elapsed = nanoseconds() - seconds * 1e9 - nanos;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

function memoryUsage(): NodeJS.MemoryUsage {
  const { rss, heap } = callHost<{ rss: number; heap: number }>('memoryUsage');
  return { rss, heapTotal: heap, heapUsed: heap, external: 0, arrayBuffers: 0 };
}

function emitWarning(warning: string | Error, kind?: string | { type?: string }): void {
  const name = (typeof kind === 'object' ? kind.type : kind) ?? 'Warning';
  const error = typeof warning === 'string' ? Object.assign(new Error(warning), { name }) : warning;
  nextTick(() => events.emit('warning', error));
}

Object.assign(process, {
  ...missingFunctions(
    'process.',
    'availableMemory binding constrainedMemory dlopen getActiveResourcesInfo resourceUsage setegid seteuid setgid setgroups setuid',
  ),
  title: 'node',
  argv0: 'node',
  execPath: '/usr/local/bin/node',
  platform: 'linux',
  arch: 'x64',
  release: { name: 'node' },
  env: new Proxy(variables, { set: (all, name, value) => Reflect.set(all, name, String(value)) }),
  exitCode: undefined,
  exit,
  abort: () => callHost('exit', 134),
  emitWarning,
  cwd: () => directory,
  chdir: (to: string) => void (directory = systemCall('chdir', 'changeDirectory', [to])),
  umask: (mask?: number | string) => callHost('umask', mask === undefined ? null : parseMode(mask)),
  uptime: () => performance.now() / 1000,
  hrtime: Object.assign(hrtime, { bigint: () => BigInt(nanoseconds()) }),
  memoryUsage: Object.assign(memoryUsage, { rss: () => memoryUsage().rss }),
  cpuUsage: (before?: NodeJS.CpuUsage) => ({
    user: Math.round(1000 * callHost<number>('cpuMs')) - (before?.user ?? 0),
    system: 0,
  }),
  getBuiltinModule: (name: string) => (isBuiltin(name) ? loadBuiltin(name) : undefined),
  loadEnvFile: (file = '.env') =>
    void Object.assign(variables, { ...parseEnv(readText(file)), ...variables }),
  kill(pid: unknown, signal: string | number = 'SIGTERM'): boolean {
    callHost('kill', Number(pid), String(signal));
    return true;
  },
});

Object.defineProperties(process, {
  stdin: { enumerable: true, get: inputStream },
  stdout: { enumerable: true, get: () => outputStream(1) },
  stderr: { enumerable: true, get: () => outputStream(2) },
});

const isSignal = (name: unknown): name is string =>
  typeof name === 'string' && name.startsWith('SIG');

events.on('newListener', (name: unknown) => {
  if (name === 'SIGKILL' || name === 'SIGSTOP') throw nodeError('EINVAL', 'uv_signal_start EINVAL');
  if (isSignal(name)) callHost('trapSignal', name, true);
});
events.on('removeListener', (name: unknown) => {
  if (isSignal(name) && events.listenerCount(name) === 0) callHost('trapSignal', name, false);
});
onHostEvent('signal', (name: keyof typeof os.constants.signals) => {
  callHost('takeSignal', name);
  events.emit(name, name, os.constants.signals[name]);
});

export function startProcess(start: ProcessStart): void {
  const { command, version, pid, ppid, uid, gid, terminals } = start;
  const isFile = (word: string, i: number): boolean => i === 0 && !command.source && word !== '-';
  startPerformanceClock();
  directory = start.cwd;
  terminal.descriptors = [...terminals, terminals[1]];
  terminal.columns = start.columns;
  Object.assign(variables, ...command.envFiles.map(parseEnv), start.env);
  Object.assign(process, {
    version: `v${version}`,
    versions: { node: version },
    argv: [
      process.execPath,
      ...command.args.map((word, i) => (isFile(word, i) ? path.resolve(word) : word)),
    ],
    execArgv: command.execArgv,
    pid,
    ppid,
    getuid: () => uid,
    geteuid: () => uid,
    getgid: () => gid,
    getegid: () => gid,
    getgroups: () => [...new Set([gid, ...start.groups])],
  });
  if (!command.hidesWarnings && variables['NODE_NO_WARNINGS'] !== '1')
    events.on('warning', (warning: Error) => writeOutput(2, `(node:${pid}) ${String(warning)}\n`));
}
