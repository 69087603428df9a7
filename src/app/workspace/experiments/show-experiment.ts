/** Goes to a moment in one of a test's runs, which becomes a branch, and back to the user's own branch. */
import type { Loss } from '../../../lib/experiments/report.ts';
import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
import type { ExperimentRun, TestedHistory } from '../../../worker/protocol.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import { workspaceParts } from '../parts.ts';
import { withFuture } from '../traffic/branch-traffic.ts';
import { chartState } from '../traffic/chart-state.svelte.ts';

/** The simulated time that the branch has after the last failed request, or else after the moment. */
const AFTER_LOSS_MS = 5_000;
const WITHOUT_LOSS_MS = 20_000;

export interface ShownMoment {
  readonly run: ExperimentRun;
  readonly at: number;
  /** The name of the branch. */
  readonly name: string;
  readonly loss?: Loss | undefined;
}

/** Waits for the update that ends a seek. Returns false if the page then shows another session. */
function untilArrived(isThere: () => boolean): Promise<boolean> {
  const { requestId } = lifecycle.session;
  return new Promise((resolve) => {
    const stop = world.updates.add(check);
    function check(): void {
      const isSameSession = lifecycle.session.requestId === requestId;
      if (isSameSession && (world.playback.isSeeking || !isThere())) return;
      stop();
      resolve(isSameSession);
    }
    check();
  });
}

function nearestFailure(at: number): VisitorRequest | undefined {
  const { failures } = withFuture(world.traffic, world.furthestTraffic, world.now);
  return failures.toSorted((a, b) => Math.abs(a.endedAt - at) - Math.abs(b.endedAt - at))[0];
}

/**
 * Resolves when the branch is shown. The page then goes to the moment, and explains its failed request.
 * @param isWanted false once the user has gone on to something else.
 */
export async function showExperiment(
  history: TestedHistory,
  { run, at, name, loss }: ShownMoment,
  isWanted: () => boolean,
): Promise<void> {
  shell.cancelWaiting();
  // A run has many experiments. It is first played to the end of this one, so that the chart has all of that.
  const shownMs = loss?.is === 'requests' ? loss.durationMs + AFTER_LOSS_MS : WITHOUT_LOSS_MS;
  const until = Math.min(run.until, at + shownMs);
  const inputs = run.inputs.filter((input) => input.at <= until);
  const branch = await world.director?.showExperiment(history, { inputs, until }, name);
  if (branch === undefined) return;
  const isSameSession = await untilArrived(() => world.playback.branch === branch || !isWanted());
  if (!isSameSession || !isWanted()) return;
  chartState.isFolded = false;
  const request = loss?.is === 'requests' ? nearestFailure(at) : undefined;
  if (request) void workspaceParts.current.showFailedRequest?.(request);
  else world.seek(at);
  world.changes.emit('branch');
}

/** Returns to the user's own branch, as it was left. */
export async function leaveExperiment(): Promise<void> {
  const isShown = world.playback.experiment !== undefined;
  if (isShown) shell.cancelWaiting();
  await world.director?.leaveExperiment();
  if (!isShown) return;
  world.changes.emit('branch');
  await untilArrived(() => world.playback.experiment === undefined);
}
