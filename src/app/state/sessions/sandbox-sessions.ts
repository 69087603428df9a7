/** Opens the learner's own clusters, outside any lesson. */
import { isSameWorld } from '../../../lib/kubernetes/world-name.ts';
import { type StartingPoint, startingPoints } from '../../../lib/starting-points.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { pageOptions } from '../../route/page-options.ts';
import { DEFAULT_WORLD } from '../../session/first-sessions.ts';
import { isSandboxKey } from '../../session/session-keys.ts';
import type { SessionSlot } from '../../session/session-slots.ts';
import { hasWork } from '../../session/work.ts';
import { showNotice, notify } from '../../ui/notices.svelte.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { opening } from '../opening.ts';
import { settings } from '../settings.svelte.ts';
import type { Picture } from '../world.svelte.ts';
import { resumeSession, openStored } from './saved-sessions.ts';
import { keeper, saver } from './saver.ts';
import { switchSession, replaceSession } from './switch-session.ts';

/** Returns the recording of a world as it opens, if the build has one. */
export const pictureOf = (name: string): Picture | undefined =>
  isSameWorld(name, DEFAULT_WORLD) ? opening : undefined;

/** Starts a world. Returns false, with a notice, if there is none of that name. */
export const startWorld = (name: string): Promise<boolean> =>
  replaceSession(() => switchSession({ world: name }, { picture: pictureOf(name) }));

/** Starts the world that the address names, or else the default one. */
export async function startEmptyCluster(): Promise<void> {
  if (!(await startWorld(pageOptions.world ?? DEFAULT_WORLD))) await startWorld(DEFAULT_WORLD);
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
  if (start !== undefined) return openFresh(DEFAULT_WORLD, start, previous);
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
  const onOpen = (): void => offerToReopen(previous);
  return replaceSession(() => switchSession({ world: name, ...(start && { start }) }, { onOpen }));
}

function offerToReopen(slot: SessionSlot | undefined): void {
  if (!slot?.stored || !isSandboxKey(slot.key) || !hasWork(slot.stored.session)) return;
  const action = { text: i18n.current.reopenPrevious, run: () => void openStored(slot.key) };
  showNotice({ text: i18n.current.sessionBegun, kind: 'good', action, closesOnInput: true });
}
