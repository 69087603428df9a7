/** Opens the learner's own clusters, outside any lesson. */
import { defaultWorld, isSameWorld, resolveWorldName } from '../../../lib/kubernetes/world-name.ts';
import { type StartingPoint, startingPoints } from '../../../lib/starting-points.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { pageOptions } from '../../route/page-options.ts';
import { isSandboxKey } from '../../session/session-keys.ts';
import type { SessionSlot } from '../../session/session-slots.ts';
import { hasWork } from '../../session/work.ts';
import { showNotice, notify } from '../../ui/notices.svelte.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { opening } from '../opening.ts';
import { settings } from '../settings.svelte.ts';
import type { Picture } from '../world.svelte.ts';
import { openDrafts } from './open-drafts.svelte.ts';
import { resumeSession, openStored } from './saved-sessions.ts';
import { keeper, saver } from './saver.ts';
import { switchSession, replaceSession } from './switch-session.ts';

/** Returns the recording of a world as it opens, if the build has one. */
export const pictureOf = (name: string): Picture | undefined =>
  isSameWorld(name, defaultWorld) ? opening : undefined;

/** Starts the world that a user names. Returns false, with a notice, if there is none of that name. */
export function startWorld(given: string): Promise<boolean> {
  const world = resolveWorldName(given);
  return replaceSession(() => switchSession({ world }, { picture: pictureOf(world) }));
}

/** Starts the world that the address names, or else the default one. */
export async function startEmptyCluster(): Promise<void> {
  if (!(await startWorld(pageOptions.world ?? defaultWorld))) await startWorld(defaultWorld);
}

/** Returns to the user's own cluster, as it was left. */
export async function openSandbox(): Promise<void> {
  await lifecycle.requested;
  await saver.saveNow();
  const slot = await keeper.findSandbox();
  if (!(await resumeSession({ slot, session: slot.stored?.session }))) await startEmptyCluster();
}

/** Opens a starting point. Returns false, with a notice, if there is none of that name. */
export async function openStart(name: string, previous?: SessionSlot): Promise<boolean> {
  const start = startingPoints.find((each) => each === name.toLowerCase());
  if (start !== undefined) return openFresh(defaultWorld, start, previous);
  notify(i18n.current.unknownStart(name.slice(0, 40), startingPoints.join(', ')), 'bad');
  return false;
}

/** Starts a new session, and says where the previous one is if that was work in the sandbox. */
export async function openFresh(
  name: string,
  start?: StartingPoint,
  previous = keeper.slot,
): Promise<boolean> {
  if (start !== undefined || lifecycle.isDemo) settings.hasLookedAround = true;
  const onOpen = (): void => void offerToReopen(previous);
  return replaceSession(() => switchSession({ world: name, ...(start && { start }) }, { onOpen }));
}

async function offerToReopen(slot: SessionSlot | undefined): Promise<void> {
  if (!slot?.stored || !isSandboxKey(slot.key)) return;
  if (!hasWork(slot.stored.session) && Object.keys(await openDrafts.of(slot)).length === 0) return;
  const action = { text: i18n.current.reopenPrevious, run: () => void openStored(slot.key) };
  showNotice({ text: i18n.current.sessionBegun, kind: 'good', action, closesOnInput: true });
}
