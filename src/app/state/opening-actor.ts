/** The actor that opens a session. Once the machine has stopped it, nothing after its current wait runs. */
import { type EventObject, fromCallback } from 'xstate';
import type { SessionProblem } from '../../worker/protocol.ts';
import type { SessionSlot } from '../session/session-slots.ts';

/** Work that yields the promises that it waits for. Unlike an async function, it can be cancelled there. */
export type Steps<Result = void> = Generator<unknown, Result, unknown>;

/** Waits as `await` does: `yield* wait(promise)`. A rejection ends the opening. */
export function* wait<Value>(value: Value): Steps<Awaited<Value>> {
  return (yield value) as Awaited<Value>;
}

export interface SessionIdentity {
  /** Undefined in the sandbox. */
  readonly lessonId: string | undefined;
  /** The first screen's demo is not saved. A foreign session came from someone's link or file. */
  readonly owner: 'learner' | 'demo' | 'foreign';
  /** Whether it had no history to replay. */
  readonly isNew: boolean;
  /** The id of the request that opens it. */
  readonly requestId?: number;
}

/** The last session that the director accepted. It stays open after a refusal. */
export interface PreviousSession {
  readonly session: SessionIdentity;
  readonly slot: SessionSlot | undefined;
}

export interface Attempt {
  readonly requestId: number;
  readonly previous: PreviousSession;
  /** Whether it has cancelled an opening, which is repeated if this one is refused. */
  readonly isOvertaking: boolean;
  readonly isRepeated: boolean;
}

/** The stages of an opening. Those before `finish` may be repeated, so they must send no input. */
export interface OpeningStages {
  /** Shows what is known of the session, and asks the director to open it. */
  ask(attempt: Attempt): Steps<SessionProblem | undefined>;
  /** Runs when the director has accepted the session, while the inputs still wait. */
  takeOver?(previous: PreviousSession): Steps;
  finish?(): void;
  /** Returns to the previous session after a refusal. */
  restore?(previous: PreviousSession): void;
}

export interface Opening extends OpeningStages {
  resolve(refusal: SessionProblem | undefined): void;
  reject(error: unknown): void;
}

export type OpeningEvent = { readonly type: 'accept' | 'refuse' | 'finish' | 'fail' };

type OpeningInput = Attempt & { readonly opening: Opening };

function* runOpening(
  { opening, ...attempt }: OpeningInput,
  send: (event: OpeningEvent) => void,
): Steps {
  const refusal = yield* opening.ask(attempt);
  if (refusal === undefined) {
    send({ type: 'accept' });
    if (opening.takeOver) yield* opening.takeOver(attempt.previous);
    send({ type: 'finish' });
    opening.finish?.();
  } else {
    send({ type: 'refuse' });
    if (!attempt.isOvertaking) opening.restore?.(attempt.previous);
  }
  opening.resolve(refusal);
}

export const openingActor = fromCallback<EventObject, OpeningInput>(({ input, sendBack }) => {
  const steps = runOpening(input, sendBack);
  let isStopped = false;
  const fail = (error: unknown): void => {
    sendBack({ type: 'fail' });
    input.opening.reject(error);
  };
  const resume = (result?: unknown): void => {
    if (isStopped) return;
    try {
      const { done, value } = steps.next(result);
      if (!done) Promise.resolve(value).then(resume, fail);
    } catch (error) {
      fail(error);
    }
  };
  // The machine is still in its transition, and would only queue the events that the stages send.
  queueMicrotask(resume);
  return () => void (isStopped = true);
});
