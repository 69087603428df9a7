/** The one way in which a session replaces another. The other files here choose which, and its slot. */
import type { OpenRequest, SessionFile, SessionProblem } from '../../../worker/protocol.ts';
import { firstStepView } from '../../../worker/for-lessons.ts';
import { pageOptions } from '../../route/page-options.ts';
import { lessonOf } from '../../session/check.ts';
import { DEMO, DEMO_PACE } from '../../session/first-sessions.ts';
import { refusalText } from '../../session/refusals.ts';
import type { PlaybackPosition } from '../../session/session-keeper.ts';
import { isForeignKey } from '../../session/session-keys.ts';
import { newSlot, type SessionSlot } from '../../session/session-slots.ts';
import { notify } from '../../ui/notices.svelte.ts';
import type { Resumption, SessionIdentity } from '../lifecycle-machine.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import { sessionParts } from '../parts.ts';
import { selection } from '../selection.svelte.ts';
import { type Picture, world } from '../world.svelte.ts';
import { heldInputs } from './held-inputs.svelte.ts';
import { saveSnapshot } from './reopening.ts';
import { keeper, saver } from './saver.ts';
import { showInAddress } from './session-address.ts';

interface SwitchOptions {
  /** The slot to save to from now on. */
  readonly slot?: SessionSlot | undefined;
  readonly picture?: Picture | undefined;
  readonly resumption?: Resumption;
  /** The speed and the breakpoints with which the last page left the session. */
  readonly left?: PlaybackPosition | undefined;
  /** Called when the session is open, unless a newer request has overtaken it. */
  readonly onOpen?: (() => void) | undefined;
}

/** Counts the requests, so that one that a newer one has overtaken changes nothing. */
let requests = 0;
let lastSwitch: Promise<unknown> | undefined;
/** Repeats the request that the director has not answered yet. */
let repeatUnanswered: (() => Promise<unknown>) | undefined;

/** Opens a session, with its lesson if the request lacks that. After a refusal, the previous one stays. */
export function switchSession(
  request: OpenRequest,
  options: SwitchOptions = {},
): Promise<SessionProblem | undefined> {
  const switched = runSwitch(request, options);
  lastSwitch = switched;
  return switched;
}

/** Resolves when the last request has been answered, also if it was made meanwhile. */
export async function untilSwitched(): Promise<void> {
  const awaited = lastSwitch;
  await awaited;
  if (awaited !== lastSwitch) await untilSwitched();
}

/** Resolves as soon as the page shows the session that `opening` opens, or when that has ended. */
export async function untilShown(opening: Promise<unknown>): Promise<void> {
  const { session } = lifecycle;
  await Promise.race([opening, lifecycle.until(() => lifecycle.session !== session)]);
}

async function runSwitch(
  request: OpenRequest,
  options: SwitchOptions,
  previous = { session: lifecycle.session, slot: keeper.slot },
): Promise<SessionProblem | undefined> {
  const requestId = (requests += 1);
  const isCurrent = (): boolean => requestId === requests;
  const repeatOvertaken = repeatUnanswered;
  repeatUnanswered = () => runSwitch(request, options, previous);
  const file = request.session as SessionFile | undefined;
  begin(request, options);
  const refusal = await saver.suspendDuring(askDirector({ ...request, requestId }, isCurrent));
  // After a refusal, the caller would open something else in place of the newer session.
  if (!isCurrent()) return undefined;
  repeatUnanswered = undefined;
  // The director may not have the overtaken session, whose slot would then get another one's history.
  if (refusal && repeatOvertaken) return repeatOvertaken().then(() => refusal);
  if (refusal === undefined) saver.setOriginal(file);
  else {
    setDemoPace(previous.session.owner);
    lifecycle.send({ type: 'refuse', session: previous.session });
    keeper.use(previous.slot);
  }
  keeper.remember();
  // An untouched first cluster is not worth storing.
  if (lifecycle.hasStarted || file || request.lesson || request.start) saver.saveSoon();
  showInAddress(lifecycle.hasStarted && lifecycle.lessonId !== previous.session.lessonId);

  if (refusal === undefined) await checkHeldInputs(isCurrent);
  if (!isCurrent()) return refusal;
  if (file && (refusal || lifecycle.crash)) heldInputs.drop();
  lifecycle.send({ type: 'resume' });
  if (lifecycle.hasStarted || !refusal) void heldInputs.release((input) => world.act(input));
  const differences = file && (await world.director?.differences());
  if (!isCurrent()) return refusal;
  saver.reportDifferences(differences);
  if (refusal === undefined) options.onOpen?.();
  return refusal;
}

const identityOf = (
  { lesson, session }: OpenRequest,
  owner: SessionIdentity['owner'],
): SessionIdentity => ({
  lessonId: lesson?.id ?? lessonOf(session),
  owner,
  isNew: session === undefined,
  requestId: requests,
});

/** Leaves the open session, and shows what is known of the next. */
function begin(
  request: OpenRequest,
  { slot = newSlot(), picture, resumption, left }: SwitchOptions,
): void {
  const owner = request === DEMO ? 'demo' : isForeignKey(slot.key) ? 'foreign' : 'learner';
  saveSnapshot(true);
  const isOvertaking = saver.isSuspended || lifecycle.isSettingUp;
  const isProvisional = pageOptions.hostResumes && !lifecycle.hasStarted;
  const firstStep =
    request.session || isProvisional ? undefined : request.lesson && firstStepView(request.lesson);
  if (isOvertaking) heldInputs.drop();
  heldInputs.unsaved = [];
  heldInputs.isHolding ||= request.session !== undefined || firstStep !== undefined;
  keeper.use(owner === 'demo' ? undefined : slot);
  setDemoPace(owner);
  lifecycle.send({ type: 'open', session: identityOf(request, owner), resumption, firstStep });
  world.expectSession(resumption?.snapshot ?? picture);
  if (lifecycle.hasStarted || isOvertaking) return selection.select(undefined);
  if (left) {
    world.setPace(left.pace);
    world.setBreakpoints(left.breakpoints);
  }
  if (resumption) sessionParts.current.restoreTabState(slot.key, request.session as SessionFile);
}

async function askDirector(
  request: OpenRequest,
  isCurrent: () => boolean,
): Promise<SessionProblem | undefined> {
  const id = lessonOf(request.session);
  if (request.lesson || id === undefined) return world.director?.open(request);
  const found = await sessionParts.current.fetchLesson(id);
  if (found === undefined) return missingLessonProblem(id);
  return isCurrent() ? world.director?.open({ ...request, lesson: found.lesson }) : undefined;
}

export const missingLessonProblem = (id: string): SessionProblem => ({
  error: 'damaged',
  detail: `there is no lesson ${id}`,
});

/** Waits for the session's first update, and drops the waiting lines that its step forbids. */
async function checkHeldInputs(isCurrent: () => boolean): Promise<void> {
  if (!lifecycle.isResuming && heldInputs.inputs.length === 0) return;
  await lifecycle.until(() => !(lifecycle.isOpening || lifecycle.isSettingUp) || !isCurrent());
  if (isCurrent()) await heldInputs.dropForbidden(async (line) => world.director?.refusedIn(line));
}

/** Sets the speed when the demo starts or ends. One that the visitor has chosen stays. */
function setDemoPace(next: SessionIdentity['owner']): void {
  if (next === 'demo' && !lifecycle.isDemo) world.setPace(DEMO_PACE);
  if (next !== 'demo' && lifecycle.isDemo && world.playback.pace === DEMO_PACE)
    world.setPace('explain');
}

/** Gives the open session another owner, and a slot to save to. */
export function changeOwner(owner: SessionIdentity['owner'], slot?: SessionSlot): void {
  setDemoPace(owner);
  keeper.use(slot);
  lifecycle.send({ type: 'identify', session: { ...lifecycle.session, owner } });
}

/** Saves the open session, and opens another. Returns false, with a notice, if that is refused. */
export async function replaceSession(
  open: () => Promise<SessionProblem | undefined>,
  source: 'file' | 'link' = 'file',
): Promise<boolean> {
  await saver.saveNow();
  const refusal = await open();
  if (refusal !== undefined) notify(refusalText(refusal, source), 'bad');
  return refusal === undefined;
}

/** Opens a session in a page that stores nothing, such as a figure. */
export async function showSession(request: OpenRequest): Promise<SessionProblem | undefined> {
  const { session } = lifecycle;
  lifecycle.send({ type: 'open', session: identityOf(request, 'learner') });
  await lifecycle.started;
  const refusal = await world.director?.open(request);
  if (refusal !== undefined) lifecycle.send({ type: 'refuse', session });
  return refusal;
}
