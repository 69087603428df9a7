import type { Coroutine } from '../../kernel/index.ts';
import { Inbox } from '../processes/inbox.ts';
import type { Process } from '../processes/process.ts';
import { sleep, take } from '../processes/program.ts';
import { startedWith } from '../../lib/corrections.ts';
import { showNote } from '../notes/not-simulated.ts';

/** Does `ms` of work on one CPU. In a container, a limit or a busy machine makes that take longer. */
export function* compute(process: Process, ms: number): Coroutine {
  if (process.cgroup === undefined) return yield* sleep(ms);
  const done = new Inbox<never>();
  process.cgroup.cpu.run(process, ms, () => done.close());
  yield* take(done);
}

/** Keeps one CPU busy for as long as the process waits. */
export function* whileBusy<Result>(process: Process, wait: Coroutine<Result>): Coroutine<Result> {
  process.cgroup?.cpu.keepBusy(process, 1);
  const result = yield* wait;
  process.cgroup?.cpu.keepBusy(process, 0);
  return result;
}

/** Keeps one CPU busy as `yes` does, until the process exits or passes `false`. */
export function stayBusy(process: Process, isBusy = true): void {
  if (startedWith(process.machine, 'resourceModel'))
    process.cgroup?.cpu.keepBusy(process, isBusy ? 1 : 0);
}

/** Shows a note if an endless computation runs outside a container, where it uses no CPU. */
export function noteMachineLoad(process: Process): void {
  if (process.cgroup === undefined) showNote(process, 'machineLoad');
}
