/** Tells the director which lesson the learner will probably start next. */
import type { LessonStart } from '../../../worker/protocol.ts';
import { can } from '../../route/capabilities.ts';
import { slotOfLesson } from '../../session/session-slots.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { fetchLesson } from './fetch-lesson.ts';

/** Real ms in which the page can settle first. A screen that is left sooner prepares nothing. */
const DELAY_MS = 2_000;

interface PrepareOptions {
  /** The world, if the lesson will start anew even though it has a stored session. */
  readonly worldName?: string | undefined;
  readonly delayMs?: number;
}

type Candidate = PrepareOptions & { readonly id: string };

/** Only the last one is prepared. */
let candidates: readonly Candidate[] = [];
let timer: ReturnType<typeof setTimeout> | undefined;

/**
 * Prepares a lesson until the returned function is called. Use it in an effect. Never pass a pack's
 * lesson: a stranger's setup could stall the open session.
 */
export function prepareLesson(id: string, options?: PrepareOptions): (() => void) | undefined {
  // An opening drops what was prepared, so the effect runs again after it.
  if (!can.save || !lifecycle.isOpen || lifecycle.isSettingUp) return undefined;
  const candidate = { id, ...options };
  setCandidates([...candidates, candidate]);
  return () => setCandidates(candidates.filter((each) => each !== candidate));
}

function setCandidates(changed: readonly Candidate[]): void {
  candidates = changed;
  clearTimeout(timer);
  const delayMs = changed.at(-1)?.delayMs ?? DELAY_MS;
  timer = setTimeout(() => void prepareLast().catch(() => undefined), delayMs);
}

async function prepareLast(): Promise<void> {
  const last = candidates.at(-1);
  const start = last && (await startOf(last));
  if (last === candidates.at(-1)) await world.director?.prepare(start);
}

async function startOf({ id, worldName }: Candidate): Promise<LessonStart | undefined> {
  // A failed download would show a notice about something that the learner did not ask for.
  if (!navigator.onLine && !navigator.serviceWorker?.controller) return undefined;
  if (worldName === undefined && (await slotOfLesson(id)).stored) return undefined;
  const { lesson } = (await fetchLesson(id)) ?? {};
  return lesson && { lesson, world: worldName ?? lesson.world.name, seed: lesson.world.seed };
}
