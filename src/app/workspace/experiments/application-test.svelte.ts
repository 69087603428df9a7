/** The open session's test. It runs in a worker of its own, on a copy of the history. */
import { untrack } from 'svelte';
import { errorDetails } from '../../../lib/error-details.ts';
import { type ExperimentKind, experimentKinds } from '../../../lib/experiments/report.ts';
import type { ListedInput, TestedHistory, TestProgress } from '../../../worker/protocol.ts';
import { TaskWorker, TimeLimitError } from '../../state/connection/task-worker.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { currentNotice, showNotice } from '../../ui/notices.svelte.ts';
import { messages } from './messages.ts';
import { leaveExperiment } from './show-experiment.ts';
import { openApplicationTest, testDialog } from './test-dialog.svelte.ts';

/** One slice of the work normally takes a fraction of a second. */
const SLICE_LIMIT_SECONDS = 120;

export type TestStatus = 'none' | 'running' | 'finished' | 'cancelled' | 'stalled' | 'crashed';

interface Tested {
  readonly history: TestedHistory;
  /** The inputs of that history, as "What if?" lists them. */
  readonly inputs: readonly ListedInput[];
}

class ApplicationTest {
  status = $state<TestStatus>('none');
  kinds = $state<ExperimentKind[]>([...experimentKinds]);
  tested = $state.raw<Tested>();
  progress = $state.raw<TestProgress>();
  /** The details of a crash. */
  error = $state<string>();
  /** The part of the report that is open: a finding's id, or one of the other sections. */
  selected = $state<string>();
  /** The ids of the findings whose remedy the user has sent to the console. */
  applied = $state.raw<readonly string[]>([]);
  #worker: TaskWorker | undefined;

  async start(): Promise<void> {
    this.reset();
    this.status = 'running';
    const worker = (this.#worker = new TaskWorker());
    try {
      await this.#run(worker);
    } catch (error) {
      if (this.#worker !== worker) return;
      this.error = errorDetails(error);
      this.#end(error instanceof TimeLimitError ? 'stalled' : 'crashed');
    }
  }

  async #run(worker: TaskWorker): Promise<void> {
    await leaveExperiment();
    const history = await world.director?.testedHistory();
    const listed = await world.director?.whatIfInputs();
    if (this.#worker !== worker) return;
    if (history === undefined || listed === undefined) return this.reset();
    this.tested = { history, inputs: listed.own.filter(({ at }) => at <= history.until) };
    const kinds = experimentKinds.filter((kind) => this.kinds.includes(kind));
    await worker.call((tester) => tester.startTest(history, kinds), SLICE_LIMIT_SECONDS);
    while (this.#worker === worker) {
      const progress = await worker.call((tester) => tester.continueTest(), SLICE_LIMIT_SECONDS);
      if (this.#worker !== worker) return;
      this.progress = progress;
      if (progress.report.isFinished) this.#end('finished');
    }
  }

  /** Stops the test. The findings so far stay. */
  cancel(): void {
    if (this.progress === undefined) this.reset();
    else this.#end('cancelled');
  }

  /** Stops the test, and forgets its report. */
  reset(): void {
    this.#end('none');
    this.tested = this.progress = this.error = this.selected = undefined;
    this.applied = [];
  }

  #end(status: TestStatus): void {
    this.#worker?.stop();
    this.#worker = undefined;
    this.status = status;
    if (status === 'none' || status === 'cancelled' || testDialog.isOpen) return;
    // A warning matters more, and the test's own button shows the result too.
    if (currentNotice()?.kind === 'bad') return;
    const { ended, failed, report } = messages.current;
    const offer = { text: report, run: openApplicationTest };
    const isFinished = status === 'finished';
    showNotice({ text: isFinished ? ended : failed, kind: isFinished ? 'good' : 'bad', offer });
  }
}

export const applicationTest = new ApplicationTest();

const sessionId = $derived(lifecycle.session.requestId);
$effect.root(() => {
  $effect(() => {
    void sessionId;
    return () => untrack(() => applicationTest.reset());
  });
});
