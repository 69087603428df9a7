/**
 * Starts `kubarium run` from a V8 startup snapshot of the booted default world. Loading the code and
 * booting take most of the time of a short script, and always have the same result.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { defaultWorld, resolveWorldName } from '../../lib/kubernetes/world-name.ts';
import { parseArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { cachedSnapshot } from './cache.ts';

const forwardedSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs this process's command line in a child process, and ends as the child does. Returns only if
 * there is no snapshot for this run.
 * @param built the folder of the built command.
 */
export async function runFromSnapshot(built: string): Promise<void> {
  // Node's options, such as a profiler or a memory limit, are meant for the process that does the work.
  if (process.execArgv.length > 0 || process.env['NODE_OPTIONS']) return;
  if (process.env['KUBARIUM_NO_SNAPSHOT'] || !fitsSnapshot(process.argv.slice(3))) return;
  // A child gets only the three standard streams, and not a file such as that of `<(command)`.
  if (process.argv.some((arg) => /\/(dev|proc\/self)\/fd\//.test(arg))) return;
  const snapshot = cachedSnapshot(path.join(built, 'snapshot-entry.cjs'));
  if (snapshot === undefined) return;

  const args = ['--snapshot-blob', snapshot, ...process.argv.slice(1)];
  const env = { ...process.env, KUBARIUM_LAUNCHER: import.meta.url };
  const child = spawn(process.execPath, args, { stdio: 'inherit', env });
  child.on('error', () => undefined);
  if (child.pid === undefined) return;
  for (const name of forwardedSignals) process.on(name, () => child.kill(name));
  await once(child, 'exit');
  for (const name of forwardedSignals) process.removeAllListeners(name);
  if (child.signalCode !== null) process.kill(process.pid, child.signalCode);
  process.exit(child.exitCode ?? 1);
}

/** The snapshot has only the default world, and does not know where the script for downloads is. */
function fitsSnapshot(argv: readonly string[]): boolean {
  try {
    const { flags } = parseArguments(usages.run, argv);
    const isDefault = resolveWorldName(String(flags['world'] ?? defaultWorld)) === defaultWorld;
    return isDefault && flags['seed'] === undefined && flags['online'] === undefined;
  } catch {
    // The command itself prints the help or the usage error.
    return false;
  }
}
