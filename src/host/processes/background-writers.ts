/** The background jobs that hold an output stream open after the shell that started them has ended. */
import type { Coroutine } from '../../kernel/index.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { Inbox } from './inbox.ts';
import { showNote } from '../notes/not-simulated.ts';
import type { OutputSink, Process } from './process.ts';
import { select } from './program.ts';
import { WriterSet } from './writer-set.ts';

/** The wait after which a remote command looks as if it hangs. */
const noteAfterMs = 5_000;

export class BackgroundWriters extends WriterSet<Process> {
  /** Waits until no job holds the stream. */
  *waitForNone(timeoutMs?: number): Coroutine {
    const none = new Inbox<never>();
    this.whenNone(() => none.close());
    yield* select([none], timeoutMs);
  }

  /** Calls `end` when a remote command has exited and its jobs have closed its output. Explains a long wait. */
  endSession(command: Process, end: () => void): void {
    const { site } = command;
    command.onExit(() => {
      if (this.members.size === 0) return end();
      const address = site.register({ receive: () => showNote(command, 'backgroundOutput') });
      site.after(noteAfterMs, address, {});
      this.whenNone(() => {
        site.unregister(address);
        end();
      });
    });
  }
}

const held = new WeakMap<Process, Set<WriterSet<Process>>>();

/** Makes a job's process hold its output streams open until it exits or redirects them. */
export function holdOutputs(process: Process): void {
  const own = new Set([process.stdout, process.stderr].flatMap((sink) => sink.writers ?? []));
  if (own.size === 0 || !hasCorrection(process.machine, 'backgroundOutput')) return;
  held.set(process, own);
  for (const { members } of own) members.add(process);
  process.onExit(() => releaseOutputs(process, []));
}

/** Lets go of the streams that a process holds, except for those that it still writes to. */
export function releaseOutputs(process: Process, kept: readonly OutputSink[]): void {
  for (const writers of held.get(process) ?? [])
    if (!kept.some((sink) => sink.writers === writers)) writers.remove(process);
}
