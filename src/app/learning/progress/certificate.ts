/** Certificates: what counts is what the replay of a result file reaches, not what the file claims. */
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { mount, unmount } from 'svelte';
import {
  compareResult,
  editionOfSession,
  type MarkComparison,
  markNotes,
  marksDiffer,
  markStatusOf,
  solvedStepsOf,
  resultOf,
  stepsOfEdition,
} from '../../../worker/for-lessons.ts';
import type { Lesson, SessionFile } from '../../../worker/protocol.ts';
import { runTask } from '../../state/connection/run-task.ts';
import type { SessionIdentity } from '../../state/opening-actor.ts';
import { staysOpen } from '../../state/sessions/switch-session.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { noteMessages } from '../marking/note-messages.ts';
import { world } from '../../state/world.svelte.ts';
import type { Certificate } from './certificate-data.ts';
import { workToHandIn } from './result-file.ts';
import { fetchLesson } from '../library/fetch-lesson.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { messages } from '../lesson/messages.ts';

async function showCertificate(certificate: Certificate): Promise<void> {
  const { default: Dialog } = await import('./Certificate.svelte');
  if (document.querySelector('dialog.certificate') !== null) return;
  const shown = mount(Dialog, {
    target: document.body,
    props: { certificate, onclose: () => void unmount(shown) },
  });
}

export async function showOwnCertificate(): Promise<void> {
  const { module } = lesson;
  const { session, reached = [], edition } = (await workToHandIn()) ?? {};
  if (module === undefined || session === undefined || reached.length === 0) return;
  const steps = stepsOfEdition(module.lesson, edition ?? editionOfSession(session, module.lesson));
  void showCertificate({ module, steps, reached, date: new Date() });
}

/** Verifies the result file that was just opened, and shows the verdict. */
export async function verifyCertificate(
  session: SessionFile,
  opened: SessionIdentity,
): Promise<void> {
  if (!(await staysOpen(opened))) return;
  const view = world.lesson;
  const result = resultOf(session);
  const module = view && (await fetchLesson(view.id));
  if (view === undefined || module === undefined || result === undefined) return;
  const steps = stepsOfEdition(module.lesson, result.edition ?? 1);
  const replayed = solvedStepsOf(view);
  const reached = replayed.filter((step) => steps.includes(step));
  const { grade } = view;
  if (!grade && replayed.length + result.reached.length === 0) {
    return notify(messages.current.certificateEmpty, 'bad');
  }
  const name = result.name.slice(0, 80);
  const comparison = await compareWithReplay(session, module.lesson, { solved: replayed, grade });
  if (!(await staysOpen(opened))) return;
  const status = markStatusOf(comparison);
  const isClaim = status === 'unverified' || status === 'claimed';
  const count = isClaim
    ? steps.filter((id) => result.reached.includes(id)).length
    : comparison.counted;
  const notes = markNotes(comparison, noteMessages.current)
    .map(({ text }) => `\n${text}`)
    .join('');
  if (grade) {
    const { verified, claimed } = messages.current.graded;
    const points = isClaim ? (comparison.stored ?? 0) : comparison.counted;
    const text = (isClaim ? claimed : verified)(
      name || messages.current.somebody,
      points,
      grade.maxPoints,
    );
    return notify(text + notes, status === 'verified' ? 'good' : 'bad');
  }
  const counts = [name || messages.current.somebody, count, steps.length] as const;
  if (status !== 'verified') {
    const describe = messages.current[isClaim ? 'certificateClaim' : 'certificateFalse'];
    return notify(describe(...counts) + notes, 'bad');
  }
  const gained = module.lesson.steps.length - steps.length;
  const run = (): void =>
    void showCertificate({ module, steps, reached, date: new Date(result.at), name });
  notify(
    messages.current.certificateTrue(...counts) +
      (gained > 0 ? messages.current.certificateOlder(gained) : '') +
      notes,
    'good',
    reached.length > 0 ? { text: messages.current.viewCertificate, run } : undefined,
  );
}

/** Compares a result with the open session. If they differ, a worker's replay finds the reasons. */
async function compareWithReplay(
  session: SessionFile,
  taken: Lesson,
  open: Parameters<typeof compareResult>[2],
): Promise<MarkComparison> {
  const shown = compareResult(session, taken, open);
  // The page may have restored objects from the file, and only the worker checks an incident's setup.
  const isAsSaved = (await world.director?.differences())?.length === 0;
  if (isAsSaved && !marksDiffer(shown) && !parseIncidentId(taken.id)) return shown;
  const text = JSON.stringify(session);
  const replayed = await runTask('verify', ['', text, { lesson: taken }]).catch(() => undefined);
  return replayed?.mark?.comparison ?? { ...shown, hasReplayFailed: true };
}
