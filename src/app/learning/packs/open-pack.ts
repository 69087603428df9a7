/** Opens a lesson pack that was dropped on the page, or that the address names. */
import { navigate, openingRoute } from '../../route/address.ts';
import { pageOptions } from '../../route/page-options.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { goToLesson } from '../../state/navigation.svelte.ts';
import { openLesson } from '../../state/sessions/lesson-sessions.ts';
import { showInAddress } from '../../state/sessions/session-address.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { hasLesson } from '../library/lessons.ts';
import { world } from '../../state/world.svelte.ts';
import { library } from './library.svelte.ts';
import { packMessages } from './messages.ts';
import { packInFragment } from './pack-link.ts';

/** Adds a pack to the catalogue, and opens its plan or its first lesson. */
export async function openPackText(text: string, file: string): Promise<void> {
  const words = packMessages.current;
  const contents = await library.add(text);
  if ('problem' in contents)
    return notify(words.unreadable(file, contents.problem.slice(0, 300)), 'bad');
  if (contents.plan !== undefined) {
    const { id, revision } = contents.plan;
    navigate(`#plan=${id}`);
    if ((library.packOfPlan(id)?.plan?.revision ?? 0) > revision) notify(words.olderPlan, 'good');
    return;
  }
  const ids = contents.lessons.map(({ entry }) => entry.id);
  const [first = ''] = ids;
  const { lessonId } = world;
  if (lessonId === first) {
    // The pack may have a new version of the open lesson.
    await openLesson(first);
    await lesson.fetch(first);
  }
  goToLesson(first);
  const taken = ids.find(hasLesson);
  if (taken === undefined) notify(words.added(ids.length), 'good');
  else notify(words.builtInId(taken), 'bad');
}

/** Opens the pack that a link contains. It is stored, so the lesson's own address replaces the link. */
export async function openPackLink(fragment: string): Promise<void> {
  await lifecycle.requested;
  showInAddress();
  const text = packInFragment(fragment);
  const words = packMessages.current;
  if (text === undefined) notify(words.damagedLink, 'bad');
  else await openPackText(text, words.link);
}

/** Opens the plan or the first lesson of the pack in `?pack=`, unless the address leads elsewhere. */
export async function openPublishedPack(): Promise<void> {
  const opensNothing = ['sandbox', 'welcome'].includes(openingRoute.is);
  await Promise.all([library.load(), lifecycle.requested]);
  const pack = library.packs.find(({ file }) => file === pageOptions.pack);
  const ids = pack?.lessons.map(({ entry }) => entry.id) ?? [];
  const problem = library.problems.at(-1);
  if (pack === undefined && problem !== undefined) notify(problem, 'bad');
  else if (pack?.plan !== undefined) {
    if (opensNothing) navigate(`#plan=${pack.plan.id}`, { replaces: true });
  } else if (ids.length > 0 && !ids.includes(world.lessonId ?? '')) goToLesson(ids[0]);
}
