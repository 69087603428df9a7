/** Runs one command to its end or to a limit, and collects its output. */
import type { ScriptWorld } from '../cli/script-world.ts';
import type { Process } from '../host/index.ts';
import { timeResolution } from '../kernel/index.ts';
import { isDescendant } from '../world/inputs/script-runs.ts';
import type { Clock } from './clock.ts';
import { machineNamed } from './files.ts';
import type { RunOptions, RunResult } from './kubarium.d.ts';

const defaultTimeoutMs = 600_000;
const maxOutputLength = 50_000_000;
/** Simulated ms between SIGINT and SIGKILL. */
const graceMs = 1_000;
/** The exit code of timeout(1). */
const stoppedCode = 124;

export async function runCommand(
  booted: ScriptWorld,
  clock: Clock,
  command: string,
  { stdin, timeoutMs = defaultTimeoutMs }: RunOptions,
): Promise<RunResult> {
  const laptop = machineNamed(booted.world);
  if (!laptop.isOn) throw new Error('cannot run a command: the laptop is powered off');
  const output = { stdout: '', stderr: '' };
  const isFull = (): boolean => output.stdout.length + output.stderr.length > maxOutputLength;
  let code: number | undefined;
  const running = booted.scripts.start(command, stdin, {
    printed(stream, text) {
      if (!isFull()) output[stream] += text;
    },
    ended: (result) => void (code = result),
  });
  booted.advance(timeResolution);
  const shell = [...laptop.processes.values()].findLast(({ args }) => args[2] === command);
  await clock.waitFor(() => code !== undefined || isFull(), timeoutMs);
  if (code !== undefined && !isFull()) return { ...output, code };

  const isOwn = (one: Process): boolean => !!shell && (one === shell || isDescendant(one, shell));
  const interrupted = [...laptop.processes.values()].filter(isOwn);
  running.interrupt();
  await clock.waitFor(() => interrupted.every(({ isRunning }) => !isRunning), graceMs);
  for (const one of laptop.processes.values()) {
    if (!isOwn(one) && !interrupted.includes(one)) continue;
    booted.enter({
      type: 'fault',
      fault: { do: 'kill-process', machine: laptop.name, pid: one.pid },
    });
  }
  booted.advance(timeResolution);
  const limit = isFull()
    ? `${maxOutputLength} characters of output`
    : `${timeoutMs} ms of simulated time (timeoutMs)`;
  if (output.stderr !== '' && !output.stderr.endsWith('\n')) output.stderr += '\n';
  output.stderr += `kubarium: the command was stopped after ${limit}\n`;
  return { ...output, code: stoppedCode };
}
