/** Asks the director what the missed goals have found, while they are on the page. */
import type { GoalFindings } from '../../../worker/for-lessons.ts';
import { isAudience } from '../../state/page-mode.ts';
import { world } from '../../state/world.svelte.ts';
import { drawLater } from '../../workspace/cluster-view/render-loop.ts';

/** Real ms between two polls. A poll may visit every object, so each Pod adds a millisecond. */
const POLL_MS = 300;

/** The findings, with the lesson and the step that they belong to. */
export interface StepFindings {
  readonly step: string;
  readonly findings: GoalFindings;
}

const currentStep = (): string => `${world.lesson?.id}/${world.lesson?.step}`;

class GoalFindingsPoll {
  /** An audience window gets it from the presenter's page. */
  latest = $state.raw<StepFindings>();

  get current(): GoalFindings {
    return this.latest?.step === currentStep() ? this.latest.findings : {};
  }

  /** Keeps the findings up to date while the calling component is mounted. */
  watch(): void {
    if (isAudience()) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    $effect(() => {
      void [world.now, world.version];
      if (!world.isOpen || world.lesson?.goals.every(({ isMet }) => isMet)) return;
      timer ??= drawLater(POLL_MS + world.model.pods.size, () => {
        timer = undefined;
        void this.#poll();
      });
    });
    $effect(() => () => {
      clearTimeout(timer);
      this.latest = undefined;
    });
  }

  async #poll(): Promise<void> {
    const step = currentStep();
    const findings = (await world.director?.explainGoals().catch(() => undefined)) ?? {};
    if (JSON.stringify({ step, findings }) !== JSON.stringify(this.latest))
      this.latest = { step, findings };
  }
}

export const goalFindings = new GoalFindingsPoll();
