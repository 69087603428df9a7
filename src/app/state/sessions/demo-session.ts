/** The first screen's demo. It is not saved, unless the visitor starts to work in it. */
import type { Input } from '../../../worker/protocol.ts';
import { DEMO } from '../../session/first-sessions.ts';
import { newSlot } from '../../session/session-slots.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { demoOpening } from '../opening.ts';
import { selection } from '../selection.svelte.ts';
import { startEmptyCluster, openSandbox } from './sandbox-sessions.ts';
import { keeper } from './saver.ts';
import { showInAddress } from './session-address.ts';
import { switchSession, changeOwner, replaceSession, untilShown } from './switch-session.ts';

/** Opens the demo as the page's first session. */
export async function startWithDemo(): Promise<void> {
  const opened = switchSession(DEMO, { picture: demoOpening });
  await untilShown(opened);
  showInAddress();
  await opened;
}

export const returnToDemo = (): Promise<boolean> =>
  replaceSession(() => switchSession(DEMO, { picture: demoOpening }));

/** Replaces the demo, if it is open, by the learner's own cluster. */
export async function leaveDemo(): Promise<void> {
  if (!lifecycle.isDemo) return;
  changeOwner('learner');
  showInAddress();
  selection.select(undefined);
  await (keeper.isReturning ? openSandbox() : startEmptyCluster());
}

/** Makes the demo, if it is open, a session of the visitor's own, so that their input or draft is saved. */
export function keepDemo(input?: Input): void {
  const isBlank = input?.type === 'resize' || (input?.type === 'line' && input.text.trim() === '');
  if (!lifecycle.isDemo || isBlank) return;
  changeOwner('learner', newSlot());
  showInAddress();
}
