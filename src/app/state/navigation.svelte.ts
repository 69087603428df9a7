/** Keeps the page in step with its address: links, Back and Forward open sessions and the catalogue. */
import { openingRoute, currentRoute, lessonInAddress, navigate } from '../route/address.ts';
import { can } from '../route/capabilities.ts';
import { fragmentOf, type CataloguePage, type Route, type CatalogueRoute } from '../route/route.ts';
import { showWait } from '../ui/press-feedback.ts';
import { lifecycle } from './lifecycle.svelte.ts';
import { sessionParts } from './parts.ts';
import { returnToDemo } from './sessions/demo-session.ts';
import { openLesson } from './sessions/lesson-sessions.ts';
import { openSandbox, openStart } from './sessions/sandbox-sessions.ts';
import { openShareLink } from './sessions/saved-sessions.ts';
import { holdAddress, showInAddress } from './sessions/session-address.ts';
import { untilShown } from './sessions/switch-session.ts';
import { world } from './world.svelte.ts';

const catalogueOf = (route: Route): CatalogueRoute | undefined =>
  route.is === 'catalogue' ? route : undefined;

let catalogue = $state.raw(catalogueOf(openingRoute));
const page = $derived(catalogue?.page);
let queue: Promise<unknown> = Promise.resolve();

/** Runs work that opens a session, after the openings that were requested before it. */
export const inTurn = (work: () => Promise<unknown>): Promise<unknown> =>
  (queue = queue.then(work, work));

export const navigation = {
  /** The route of the catalogue while it covers the session. */
  get catalogue(): CatalogueRoute | undefined {
    return catalogue;
  },
  get page(): CataloguePage | undefined {
    return page;
  },
};

/** Shows the catalogue, as a link to `#lessons` or `#challenges` does. The session keeps running. */
export const showCatalogue = (at: CataloguePage = 'lessons'): void => navigate(`#${at}`);

/** Leaves the catalogue for a lesson, or without one for the learner's own cluster. */
export const goToLesson = (id: string | undefined): void => navigate(fragmentOf(id));

export const closeCatalogue = (): void => goToLesson(world.lessonId);

/** Shows what the address names. */
export async function followAddress(): Promise<void> {
  const asked = lessonInAddress();
  // The catalogue stays until the lesson is downloaded.
  if (catalogue !== undefined && asked !== undefined)
    await holdAddress(showWait(sessionParts.current.fetchLesson(asked)));
  const route = currentRoute();
  catalogue = catalogueOf(route);
  if (!can.openSessions || route.is === 'catalogue' || route.is === 'unknown') return;
  await holdAddress(showWait(openInTurn()));
  showInAddress();
}

/** Ends its turn when the session is shown, so that the next choice does not wait for this one's cluster. */
async function openInTurn(): Promise<void> {
  let opening: Promise<void> | undefined;
  await inTurn(async () => {
    await lifecycle.requested;
    opening = openSession();
    await untilShown(opening);
  });
  await opening;
}

async function openSession(): Promise<void> {
  const route = currentRoute();
  if (route.is === 'start') await openStart(route.name);
  else if (route.is === 'session') await openShareLink(route.fragment);
  else if (route.is === 'welcome' && !lifecycle.isDemo) await returnToDemo();
  else if (lessonInAddress() === world.lessonId) return;
  else if (route.is === 'lesson') await openLesson(route.id);
  else if (route.is === 'sandbox') await openSandbox();
}
