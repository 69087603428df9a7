/** Asks the director what the missed goals have found, while they are on the page. */
import type { GoalFindings } from '../../../worker/for-lessons.ts';
import { offerToSnapshot } from '../../session/snapshot-parts.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { drawLater } from '../../state/render-loop.ts';

/** Real ms between two polls. A poll may visit every object, so each Pod adds a millisecond. */
const POLL_MS = 300;

/** Names the step and the last seek, since findings apply to no other. */
const currentStep = (): string => `${world.lesson?.id}/${world.lesson?.step}/${world.resets}`;

/** Keeps the findings up to date while the calling component is mounted. */
export function watchFindings(): { readonly current: GoalFindings } {
  let latest = $state.raw<{ readonly step: string; readonly findings: GoalFindings }>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function poll(): Promise<void> {
    timer = undefined;
    const step = currentStep();
    const findings = (await world.director?.explainGoals().catch(() => undefined)) ?? {};
    if (JSON.stringify({ step, findings }) !== JSON.stringify(latest)) latest = { step, findings };
  }

  $effect(() => {
    void [world.now, world.version];
    if (lifecycle.snapshot)
      latest = { step: currentStep(), findings: lifecycle.snapshot.findings ?? {} };
    else if (lifecycle.isPreviewing || !world.lesson?.goals.some(({ isMet }) => !isMet))
      latest = undefined;
    else if (lifecycle.hasStarted)
      timer ??= drawLater(POLL_MS + world.model.pods.size, () => void poll());
  });
  $effect(() => () => clearTimeout(timer));
  const current = (): GoalFindings => (latest?.step === currentStep() ? latest.findings : {});
  $effect(() => offerToSnapshot(() => ({ findings: current() })));
  return {
    get current() {
      return current();
    },
  };
}
