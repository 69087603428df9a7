/** The learner's work on the open incident: how it ends, what is stored of it, and its report. */
import { untrack } from 'svelte';
import type { IncidentReport } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { lifecycle, holdWhileScrubbing } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { incidentHistory } from './history.ts';
import { incidentPhase } from '../../../worker/for-lessons.ts';

/** Create it in a component, since it has effects. */
export class OpenIncident {
  /** Set while the report is shown. */
  report = $state.raw<IncidentReport>();
  readonly #id: string = '';
  /** The branch on which the incident was last seen to be over. */
  #endedBranch = $state<string>();
  /** Undefined until the incident has begun. */
  readonly phase = $derived(
    (!lifecycle.isOpening || lifecycle.snapshot) && world.lesson?.id === this.#id
      ? incidentPhase(world.lesson)
      : undefined,
  );
  readonly #isOwn = $derived(
    this.phase !== undefined && lifecycle.isOpen && !lifecycle.isForeign && can.save,
  );
  readonly #outcome = $derived(incidentHistory.all.find(({ id }) => id === this.#id)?.outcome);
  /** Whether the learner gave up elsewhere: in another tab, another session or a later branch. */
  readonly #lacksGiveUp = $derived(
    this.#isOwn &&
      this.#outcome === 'given-up' &&
      this.phase === 'open' &&
      world.playback.isPlaying &&
      lifecycle.isSettled &&
      world.now >= world.playback.until,
  );

  constructor(id: string) {
    this.#id = id;
    $effect(() => {
      if (this.phase === 'over' && !lifecycle.isOpening) this.#endedBranch = world.playback.branch;
    });
    const ownPhase = $derived.by(holdWhileScrubbing(() => this.#isOwn && this.phase));
    $effect(() => {
      if (ownPhase) untrack(() => void this.#store());
    });
    $effect(() => {
      if (this.#lacksGiveUp) untrack(() => void world.move({ do: 'give-up' }));
    });
  }

  /** Whether there is a report, also while the learner looks at a failed request in the past. */
  get hasReport(): boolean {
    if (this.phase === 'over') return true;
    const hasEnded = this.#isOwn && (this.#outcome ?? 'open') !== 'open';
    return lifecycle.isInPast && (hasEnded || this.#endedBranch === world.playback.branch);
  }

  async openReport(): Promise<void> {
    await returnToPresent();
    this.report = await world.director?.incidentReport();
    // No requests should fail while the learner reads.
    if (this.report) world.pause();
  }

  async giveUp(): Promise<void> {
    await returnToPresent();
    await world.move({ do: 'give-up' });
    await this.openReport();
  }

  async #store(): Promise<void> {
    const entry = { id: this.#id, at: Date.now() };
    const report = this.phase === 'over' ? await world.director?.incidentReport() : undefined;
    if (world.lessonId !== this.#id) return;
    if (report === undefined) return incidentHistory.add({ ...entry, outcome: 'open' });
    const { isGivenUp, begunAt, recoveredAt = begunAt, failed } = report;
    incidentHistory.add(
      isGivenUp
        ? { ...entry, outcome: 'given-up' }
        : { ...entry, outcome: 'solved', recoveryMs: recoveredAt - begunAt, failed },
    );
  }
}

async function returnToPresent(): Promise<void> {
  await lifecycle.started;
  if (lifecycle.isInPast) await world.director?.seek(Infinity);
}
