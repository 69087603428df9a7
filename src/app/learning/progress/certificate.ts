/** Certificates: what counts is what the replay of a result file reaches, not what the file claims. */
import { mount, unmount } from 'svelte';
import { editionOf, solvedStepsOf, resultOf, stepsOfEdition } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { world } from '../../state/world.svelte.ts';
import type { Certificate } from './certificate-data.ts';
import { fetchLesson } from '../lesson/fetch-lesson.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { waitUntil } from '../lesson/perform.ts';
import { messages } from '../lesson/messages.ts';

async function showCertificate(certificate: Certificate): Promise<void> {
  const { default: Dialog } = await import('./Certificate.svelte');
  if (document.querySelector('dialog.certificate') !== null) return;
  const shown = mount(Dialog, {
    target: document.body,
    props: { certificate, onclose: () => void unmount(shown) },
  });
}

export function showOwnCertificate(): void {
  const { module } = lesson;
  const reached = world.lesson === undefined ? [] : solvedStepsOf(world.lesson);
  if (module === undefined || reached.length === 0) return;
  const steps = stepsOfEdition(module.lesson, editionOf(module.lesson));
  void showCertificate({ module, steps, reached, date: new Date() });
}

/** Verifies the result file that was just opened, and shows the verdict. */
export async function verifyCertificate(session: SessionFile): Promise<void> {
  await waitUntil(() => !world.isOpening);
  const view = world.lesson;
  const result = resultOf(session);
  const module = view && (await fetchLesson(view.id));
  if (view === undefined || module === undefined || result === undefined) return;
  const steps = stepsOfEdition(module.lesson, result.edition ?? 1);
  const replayed = solvedStepsOf(view);
  const reached = replayed.filter((step) => steps.includes(step));
  if (replayed.length + result.reached.length === 0) {
    return world.notify(messages.current.certificateEmpty, 'bad');
  }
  const name = result.name.slice(0, 80);
  const counts = [name || messages.current.somebody, reached.length, steps.length] as const;
  if (!result.reached.every((step) => replayed.includes(step))) {
    return world.notify(messages.current.certificateFalse(...counts), 'bad');
  }
  const gained = module.lesson.steps.length - steps.length;
  const run = (): void =>
    void showCertificate({ module, steps, reached, date: new Date(result.at), name });
  world.notify(
    messages.current.certificateTrue(...counts) +
      (gained > 0 ? messages.current.certificateOlder(gained) : ''),
    'good',
    reached.length > 0 ? { text: messages.current.viewCertificate, run } : undefined,
  );
}
