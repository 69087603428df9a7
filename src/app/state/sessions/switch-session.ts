/** The one way in which a session replaces another. The other files here choose which, and its slot. */
import type {
  OpenRequest,
  SessionDifference,
  SessionFile,
  SessionProblem,
} from '../../../worker/protocol.ts';
import { firstStepView } from '../../../worker/for-lessons.ts';
import { pageOptions } from '../../route/page-options.ts';
import { lessonOf } from '../../session/check.ts';
import { DEMO, DEMO_PACE } from '../../session/first-sessions.ts';
import { refusalText } from '../../session/refusals.ts';
import type { PlaybackPosition } from '../../session/session-keeper.ts';
import { isForeignKey } from '../../session/session-keys.ts';
import { newSlot, type SessionSlot } from '../../session/session-slots.ts';
import { notify } from '../../ui/notices.svelte.ts';
import type { Resumption } from '../lifecycle-machine.ts';
import { lifecycle } from '../lifecycle.svelte.ts';
import {
  type Attempt,
  type OpeningStages,
  type PreviousSession,
  type SessionIdentity,
  type Steps,
  wait,
} from '../opening-actor.ts';
import { sessionParts } from '../parts.ts';
import { selection } from '../selection.svelte.ts';
import { type Picture, world } from '../world.svelte.ts';
import { heldInputs } from './held-inputs.svelte.ts';
import { openDrafts } from './open-drafts.svelte.ts';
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
  /** Called when the session is open, unless a newer one has opened in its place. */
  readonly onOpen?: (() => void) | undefined;
}

/** Hands an opening to the machine, which cancels the one that is running. */
const requestOpening = (stages: OpeningStages): Promise<SessionProblem | undefined> =>
  new Promise((resolve, reject) => {
    lifecycle.send({ type: 'open', opening: { ...stages, resolve, reject }, slot: keeper.slot });
  });

/** Opens a session, with its lesson if the request lacks that. After a refusal, the previous one stays. */
export function switchSession(
  request: OpenRequest,
  options: SwitchOptions = {},
): Promise<SessionProblem | undefined> {
  const file = request.session as SessionFile | undefined;
  let differences: readonly SessionDifference[] | undefined;
  return requestOpening({
    *ask(attempt) {
      begin(request, options, attempt);
      return yield* askDirector({ ...request, requestId: attempt.requestId });
    },
    *takeOver(previous) {
      saver.setOriginal(file);
      rememberSession(request, previous);
      differences = file && (yield* wait(world.director?.differences()));
      yield* checkHeldInputs();
    },
    finish() {
      if (file && lifecycle.crash) heldInputs.drop();
      releaseInputs();
      saver.reportDifferences(differences);
      options.onOpen?.();
    },
    restore(previous) {
      setDemoPace(previous.session.owner, request === DEMO);
      keeper.use(previous.slot);
      openDrafts.open(previous.slot);
      world.keepSession();
      rememberSession(request, previous);
      if (file) heldInputs.drop();
      releaseInputs();
    },
  });
}

/** Resolves when the last request has been answered, also if it was made meanwhile. */
export const untilSwitched = (): Promise<void> => lifecycle.until(() => !lifecycle.isSwitching);

/** Waits until no session is opening, and returns whether this one is still the open one. */
export async function staysOpen({ requestId }: SessionIdentity): Promise<boolean> {
  await lifecycle.until(() => !lifecycle.isSwitching && !lifecycle.isOpening);
  return lifecycle.session.requestId === requestId;
}

/** Resolves as soon as the page shows the session that `opening` opens, or when that has ended. */
export async function untilShown(opening: Promise<unknown>): Promise<void> {
  const { session } = lifecycle;
  await Promise.race([opening, lifecycle.until(() => lifecycle.session !== session)]);
}

/** Sends the inputs that have waited, unless the machine still holds them. */
export function releaseInputs(): void {
  if (!lifecycle.holdsInputs) void heldInputs.release((input) => world.act(input));
}

/** Makes the director's session the one that a reload and the address lead to. */
function rememberSession({ session, lesson, start }: OpenRequest, previous: PreviousSession): void {
  keeper.remember();
  // An untouched first cluster is not worth storing.
  if (lifecycle.hasStarted || session || lesson || start) saver.saveSoon();
  showInAddress(lifecycle.hasStarted && lifecycle.lessonId !== previous.session.lessonId);
}

const identityOf = (
  { lesson, session }: OpenRequest,
  owner: SessionIdentity['owner'],
  requestId: number,
): SessionIdentity => ({
  lessonId: lesson?.id ?? lessonOf(session),
  owner,
  isNew: session === undefined,
  requestId,
});

/** Leaves the open session, and shows what is known of the next. */
function begin(
  request: OpenRequest,
  { slot = newSlot(), picture, resumption, left }: SwitchOptions,
  attempt: Attempt,
): void {
  const owner = request === DEMO ? 'demo' : isForeignKey(slot.key) ? 'foreign' : 'learner';
  saveSnapshot(true);
  const isOvertaking = attempt.isOvertaking || attempt.isRepeated || lifecycle.isSettingUp;
  const isProvisional = pageOptions.hostResumes && !lifecycle.hasStarted;
  const firstStep =
    request.session || isProvisional ? undefined : request.lesson && firstStepView(request.lesson);
  if (isOvertaking) heldInputs.drop();
  heldInputs.unsaved = [];
  if (request.session !== undefined || firstStep) lifecycle.send({ type: 'holdInputs' });
  keeper.use(owner === 'demo' ? undefined : slot);
  openDrafts.open(keeper.slot);
  setDemoPace(owner);
  const session = identityOf(request, owner, attempt.requestId);
  lifecycle.send({ type: 'expect', session, resumption, firstStep });
  world.expectSession(resumption?.snapshot ?? picture);
  if (lifecycle.hasStarted || isOvertaking) return selection.select(undefined);
  if (left) {
    world.setPace(left.pace);
    world.setBreakpoints(left.breakpoints);
  }
  if (resumption) sessionParts.current.restoreTabState(slot.key, request.session as SessionFile);
}

function* askDirector(request: OpenRequest): Steps<SessionProblem | undefined> {
  const id = lessonOf(request.session);
  if (request.lesson || id === undefined) return yield* wait(world.director?.open(request));
  const found = yield* wait(sessionParts.current.fetchLesson(id));
  if (found === undefined) return missingLessonProblem(id);
  return yield* wait(world.director?.open({ ...request, lesson: found.lesson }));
}

export const missingLessonProblem = (id: string): SessionProblem => ({
  error: 'damaged',
  detail: `there is no lesson ${id}`,
});

/** Waits for the session's first update, and drops the waiting lines that its step forbids. */
function* checkHeldInputs(): Steps {
  if (!lifecycle.isResuming && heldInputs.inputs.length === 0) return;
  yield* wait(lifecycle.until(() => !lifecycle.isOpening && !lifecycle.isSettingUp));
  yield* heldInputs.dropForbidden(async (line) => world.director?.refusedIn(line));
}

/** Sets the speed when the demo starts or ends. One that the visitor has chosen stays. */
function setDemoPace(next: SessionIdentity['owner'], wasDemo = lifecycle.isDemo): void {
  if (next === 'demo' && !wasDemo) world.setPace(DEMO_PACE);
  if (next !== 'demo' && wasDemo && world.playback.pace === DEMO_PACE) world.setPace('explain');
}

/** Gives the open session another owner, and a new slot to save to. */
export function changeOwner(owner: SessionIdentity['owner'], slot?: SessionSlot): void {
  setDemoPace(owner);
  if (slot) keeper.fork(slot);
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
export const showSession = (request: OpenRequest): Promise<SessionProblem | undefined> =>
  requestOpening({
    *ask({ requestId }) {
      lifecycle.send({ type: 'expect', session: identityOf(request, 'learner', requestId) });
      yield* wait(lifecycle.started);
      return yield* wait(world.director?.open({ ...request, requestId }));
    },
    finish: releaseInputs,
    restore: releaseInputs,
  });
