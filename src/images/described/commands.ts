/** Runs the shell commands of a description, which do what the real program does with its libraries. */
import {
  defaultPath,
  type OutputSink,
  type Process,
  type Program,
  type ProgramTable,
  take,
} from '../../host/index.ts';
import type { Programs } from '../../host/runtime/executables.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { mongosh } from '../databases/mongosh.ts';
import { mysqlClient } from '../databases/mysql-client.ts';
import { psql } from '../databases/postgres-client.ts';
import { userLandContents } from '../user-lands.ts';
import type { TextMap } from './description.ts';
import { maxValueLength } from './variables.ts';

/** The output of a command or call, or its error message. */
export interface ActionResult {
  readonly isSuccess: boolean;
  readonly text: string;
}

const cache = new WeakMap<object, Programs>();

/** Returns the commands that every description can run, whatever its base. */
function commandsOf(installed: ProgramTable): Programs {
  const known = cache.get(installed);
  if (known !== undefined) return known;
  const programs: Record<string, Program> = {
    '/usr/bin/psql': psql('17.5'),
    '/usr/bin/mysql': mysqlClient('8.4.5'),
    // Under its own name, it would cost the CPU time that the real shell needs to start.
    '/usr/bin/mongosh': { ...mongosh, name: 'mongo-driver' },
  };
  const clients = { '/usr/bin/redis-cli': 'redis-cli', '/usr/bin/kubectl': 'kubectl' };
  for (const [path, name] of Object.entries({
    ...userLandContents('alpine-curl').commands,
    ...clients,
  })) {
    const program = installed.get(name);
    if (program !== undefined) programs[path] = program;
  }
  cache.set(installed, programs);
  return programs;
}

/** Collects output, and closes like a pipe when it has enough. */
class Capture implements OutputSink {
  readonly isPipe = true;
  text = '';

  write(text: string): boolean {
    this.text += text.slice(0, maxValueLength - this.text.length);
    return this.text.length < maxValueLength;
  }

  end(): void {
    // The text stays readable.
  }
}

export function* runCommand(
  parent: Process,
  command: string,
  env: TextMap,
): Coroutine<ActionResult> {
  const programs = commandsOf(parent.machine.programs);
  const [stdout, stderr] = [new Capture(), new Capture()];
  const child = parent.machine.spawn({
    program: programs['/bin/bash'] as Program,
    args: ['bash', '-c', command],
    env: { ...env, PATH: defaultPath },
    parent,
    programs,
    stdout,
    stderr,
  });
  const code = yield* take(child.exit);
  if (stdout.text.length >= maxValueLength)
    return {
      isSuccess: false,
      text: `the output exceeds Kubarium's limit of ${maxValueLength} characters`,
    };
  const text = code === 0 ? stdout.text : stderr.text || stdout.text || `exit status ${code}`;
  return { isSuccess: code === 0, text: text.trimEnd() };
}
