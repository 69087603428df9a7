/** The actions of a report's buttons. All but `show` act on the user's own branch. */
import type { Experiment, Finding, Loss, Moment } from '../../../lib/experiments/report.ts';
import { latestRelease } from '../../../lib/kubernetes/releases.ts';
import { releaseOfWorld, worldAt } from '../../../lib/kubernetes/world-name.ts';
import { describeExperiment, type PremiseText } from '../../locales/describe-test-report.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { isNarrow } from '../../ui/breakpoints.ts';
import { shell } from '../../workspace/console/console.svelte.ts';
import { applicationTest as test } from '../../workspace/experiments/application-test.svelte.ts';
import { messages } from '../../workspace/experiments/messages.ts';
import { leaveExperiment, showExperiment } from '../../workspace/experiments/show-experiment.ts';
import { openApplicationTest, testDialog } from '../../workspace/experiments/test-dialog.svelte.ts';
import { openImageCard } from '../../workspace/image-card/image-card.svelte.ts';
import { panes } from '../../workspace/layout/panes.svelte.ts';
import { continueInNewCluster } from '../new-cluster/continue-in-new-cluster.ts';
import { reportWords } from './report-words.ts';

class ReportActions {
  /** Set while a run is replayed, which the dialog covers. */
  #replay = $state.raw<object>();

  get isReplaying(): boolean {
    return this.#replay !== undefined;
  }

  /** @param loss absent for the run with a remedy. */
  async show(experiment: Experiment, { run: number, at }: Moment, loss?: Loss): Promise<void> {
    const run = test.progress?.runs[number];
    if (run === undefined || test.tested === undefined) return;
    const what = describeExperiment(experiment, reportWords.current).replaceAll('`', '');
    const name = loss ? messages.current.branch(what) : messages.current.remedyBranch(what);
    const replay = (this.#replay = {});
    try {
      await showExperiment(
        test.tested.history,
        { run, at, name, loss },
        () => this.#replay === replay,
      );
    } finally {
      if (this.#replay === replay) {
        this.#replay = undefined;
        testDialog.close();
      }
    }
  }

  cancelReplay(): void {
    if (!this.isReplaying) return;
    this.#replay = undefined;
    void leaveExperiment();
  }

  async apply(findings: readonly Finding[]): Promise<void> {
    const { session } = lifecycle;
    testDialog.close();
    await leaveExperiment();
    if (lifecycle.session.requestId !== session.requestId) return;
    test.applied = [...test.applied, ...findings.map(({ id }) => id)];
    panes.showOutput();
    for (const command of findings.flatMap(({ remedy }) => remedy?.commands ?? []))
      void shell.run(command, { takesFocus: !isNarrow() });
  }

  async correct({ image, field }: PremiseText): Promise<void> {
    await leaveExperiment();
    openImageCard(image, field);
  }

  async continueInCloud(): Promise<void> {
    const { requestId } = lifecycle.session;
    const release = releaseOfWorld(world.playback.world ?? '');
    testDialog.close();
    await leaveExperiment();
    await continueInNewCluster(worldAt('cloud', release ?? latestRelease));
    if (lifecycle.session.requestId !== requestId) openApplicationTest();
  }
}

export const reportActions = new ReportActions();
