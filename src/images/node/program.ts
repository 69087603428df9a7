/**
 * The `node` command.
 *
 * Simplified (Node.js): Every release runs the same JavaScript and has the same modules, a part of those of Node.js 24.
 */
import type { Process, Program } from '../../host/index.ts';
import { isStdinTerminal, isStdoutTerminal } from '../../host/terminals/terminal.ts';
import { readAllInput } from '../standard-input.ts';
import { parseCommandLine, usage } from './command-line.ts';
import { EventLoop } from './event-loop.ts';
import type { CommandLine, ProcessStart } from './process-start.ts';
import { chooseSeed } from './seed.ts';

function describeStart(process: Process, version: string, command: CommandLine): ProcessStart {
  const { env, cwd, identity, parent, tty } = process;
  return {
    command,
    version,
    env,
    cwd,
    pid: process.pidFor(process),
    ppid: parent && parent.pidNamespace === process.pidNamespace ? parent.pidFor(process) : 0,
    uid: identity.uid,
    gid: identity.gid,
    groups: identity.groups,
    terminals: [isStdinTerminal(process), isStdoutTerminal(process)],
    columns: tty?.columns ?? 80,
    seed: chooseSeed(process, command.source?.name ?? command.args[0] ?? ''),
  };
}

export const nodeProgram = (version: string): Program => ({
  name: 'node',
  startMs: 30,
  onSigterm: 'default',
  *main(process) {
    const command = parseCommandLine(process);
    if (typeof command === 'string') {
      process.printError(`node: ${command}\n`);
      return 9;
    }
    if (command.action === 'version' || command.action === 'help') {
      process.print(command.action === 'help' ? usage : `v${version}\n`);
      return 0;
    }
    const [file = '-'] = command.args;
    if (command.source === undefined && file === '-' && command.action !== 'repl') {
      if (isStdinTerminal(process)) command.action = 'repl';
      else command.source = { name: '[stdin]', text: yield* readAllInput(process) };
      if (command.source?.text === '' && command.execArgv.length === 0) return 0;
    }
    const loop = new EventLoop(process);
    loop.emit('start', describeStart(process, version, command));
    return yield* loop.run();
  },
});
