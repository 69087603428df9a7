/** Chooses the page's first session: the one that the address names, the last one, or a new one. */
import { currentRoute, lessonInAddress } from '../../route/address.ts';
import { pageOptions } from '../../route/page-options.ts';
import { lessonOf } from '../../session/check.ts';
import { settings } from '../settings.svelte.ts';
import { startWithDemo } from './demo-session.ts';
import { switchToLesson } from './lesson-sessions.ts';
import { startWorld, startEmptyCluster, openStart } from './sandbox-sessions.ts';
import { resumeSession, openShareLink } from './saved-sessions.ts';
import { keeper } from './saver.ts';

export async function openFirstSession(): Promise<void> {
  const last = await keeper.find();
  const askedWorld = keeper.newlyAskedWorld();
  const route = currentRoute();
  if (route.is === 'session' && (await openShareLink(route.fragment))) return;
  if (route.is === 'start' && (await openStart(route.name, last?.slot))) return;
  const isFirstVisit =
    route.is === 'sandbox' &&
    pageOptions.isPlain &&
    last === undefined &&
    !settings.hasLookedAround;
  if (isFirstVisit || route.is === 'welcome') return startWithDemo();
  const id = lessonInAddress();
  if (id !== undefined && id !== lessonOf(last?.session) && (await switchToLesson(id))) return;
  if (id === undefined && askedWorld !== undefined && last !== undefined) {
    const slot = await keeper.findSandbox(askedWorld);
    const session = slot.stored?.session;
    if (
      slot.key !== last.slot.key &&
      ((await resumeSession({ slot, session })) || (await startWorld(askedWorld)))
    )
      return;
  }
  if (last === undefined || !(await resumeSession(last))) await startEmptyCluster();
}
