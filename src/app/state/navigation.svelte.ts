/** Keeps the page in step with its address: links, Back and Forward open lessons and the catalogue. */
import { isGuest } from './page-mode.ts';
import {
  type CataloguePage,
  cataloguePageInAddress,
  fragmentOf,
  hasIncidentInAddress,
  hasStartInAddress,
  holdAddress,
  lessonInAddress,
  loadIncidentAddresses,
  setFragment,
  showInAddress,
} from '../session/address.ts';
import { world } from './world.svelte.ts';
import { fetchLesson } from '../learning/library/fetch-lesson.ts';

let page = $state(cataloguePageInAddress());
let queue = Promise.resolve();

/** Runs work that opens a session, after the openings that were requested before it. */
export const inTurn = (work: () => Promise<void>): Promise<void> =>
  (queue = queue.then(work, work));

export const route = {
  /** The page of the catalogue that covers the session, if any. */
  get page(): CataloguePage | undefined {
    return page;
  },
};

/** Shows the catalogue, as a link to `#lessons` or `#challenges` does. The session keeps running. */
export const showCatalogue = (at: CataloguePage = 'lessons'): void => navigate(`#${at}`);

/** Leaves the catalogue for a lesson, or without one for the learner's own cluster. */
export const goToLesson = (id: string | undefined): void => navigate(fragmentOf(id));

export const closeCatalogue = (): void => goToLesson(world.lessonId);

function navigate(fragment: string): void {
  setFragment(fragment, true);
  void followAddress();
}

/** Shows what the address names. */
export async function followAddress(): Promise<void> {
  if (hasIncidentInAddress()) await holdAddress(loadIncidentAddresses());
  const asked = lessonInAddress();
  // The catalogue stays until the lesson is downloaded.
  if (page !== undefined && asked !== undefined) await holdAddress(prefetch(asked));
  page = cataloguePageInAddress();
  if (isGuest() || (asked === undefined && location.hash !== '' && !hasStartInAddress())) return;
  await holdAddress(inTurn(openSession));
  showInAddress(world.lessonId);
}

const prefetch = async (id: string): Promise<void> => void (await fetchLesson(id));

async function openSession(): Promise<void> {
  await world.opened;
  if (hasStartInAddress()) return void (await world.sessions.openStartInAddress());
  const asked = lessonInAddress();
  if (asked === world.lessonId) return;
  if (asked !== undefined) await world.openLesson(asked);
  else if (location.hash === '') await world.sessions.openSandbox();
}
