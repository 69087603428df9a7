/** Connects to the director, opens the first session, and keeps what the next page needs to continue. */
import type { Director } from '../../worker/protocol.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { currentRoute } from '../route/address.ts';
import { can } from '../route/capabilities.ts';
import { positionOf } from '../session/playback-position.ts';
import { notify } from '../ui/notices.svelte.ts';
import { isKeptPlaying, pauseWhenAway } from './auto-pause.ts';
import { connect } from './connection/director.ts';
import { lifecycle } from './lifecycle.svelte.ts';
import { sessionParts } from './parts.ts';
import { keepDemo } from './sessions/demo-session.ts';
import { openDrafts } from './sessions/open-drafts.svelte.ts';
import { openFirstSession } from './sessions/first-session.ts';
import { saveSnapshot } from './sessions/reopening.ts';
import { keeper, saver } from './sessions/saver.ts';
import { showInAddress } from './sessions/session-address.ts';
import { releaseInputs, untilSwitched } from './sessions/switch-session.ts';
import { stall } from './stall-recovery.ts';
import { world } from './world.svelte.ts';

const SAVE_PAGE_MS = 2_000;

/** Whether playback was paused because the user was away. */
let isAutoPaused = false;

export const connectDirector = (): Promise<Director> =>
  connect(
    (isUp) =>
      isUp ? notify(i18n.current.servedBack, 'good') : notify(i18n.current.servedLost, 'bad'),
    stall.attach,
  );

export async function startPage(director?: Director): Promise<void> {
  // The director handles calls in order, so a session can be requested before it has loaded.
  const attached = world.attach(director ?? (await connectDirector()));
  if (can.openSessions) {
    followSession();
    await openFirstSession();
    await untilSwitched();
  }
  await attached;
  lifecycle.send({ type: 'start' });
  releaseInputs();
  if (!can.openSessions) return;
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (load?.type === 'reload' && lifecycle.session.isNew) sessionParts.current.restoreTabState();
  pauseWhenAway(document, {
    isPlaying: () => world.playback.isPlaying,
    isDemo: () => lifecycle.isDemo,
    isShown: () => isKeptPlaying('while-visible'),
    isShownElsewhere: () => isKeptPlaying('always'),
    stop: () => {
      isAutoPaused = true;
      world.pause();
    },
    resume: () => {
      isAutoPaused = false;
      world.play();
      if (!lifecycle.isDemo) notify(i18n.current.unwatched, 'good');
    },
  });
}

function followSession(): void {
  addEventListener('pagehide', () => savePage(true));
  addEventListener('visibilitychange', () => savePage(document.hidden));
  setInterval(() => savePage(false), SAVE_PAGE_MS);
  world.inputs.add(keepDemo);
  openDrafts.changes.add(() => keepDemo());
  // A share link in the address is now out of date.
  world.changes.add(
    (change) => change !== 'output' && currentRoute().is === 'session' && showInAddress(),
  );
  // The page may be closed right after a seek.
  world.updates.add(
    ({ update, playback }) => (update.isJump ?? update.reset) && !playback.isKept && savePosition(),
  );
}

function savePosition(): void {
  if (lifecycle.isOpen) keeper.savePosition(positionOf(world, isAutoPaused));
}

/** @param isLeaving whether the page may be about to close. */
function savePage(isLeaving: boolean): void {
  if (isLeaving && !lifecycle.isOpening) saver.flush();
  else if (lifecycle.isScrubbing) return;
  savePosition();
  sessionParts.current.saveTabState();
  saveSnapshot(isLeaving);
}
