/** Finds the guesses of stand-ins that a failed request rests on. */
import type { Assumptions } from '../../lib/assumptions.ts';
import type { Guess } from '../../lib/guesses/guess.ts';
import { guessBehind, type Outcome } from '../../lib/guesses/guess-behind.ts';
import { assumptionsOf } from '../../trace/assumptions.ts';
import type { Cause } from '../diagnosis/diagnosis.ts';
import type { FailedCall } from './failed-call.ts';
import { calledContainerOf } from './pod-causes.ts';

const firstGuess = (all: readonly Assumptions[], outcome: Outcome): Guess[] =>
  all.flatMap((assumptions) => guessBehind(outcome, assumptions) ?? []).slice(0, 1);

function guessOfCall({ call, caller, service, examination }: FailedCall): Guess[] {
  // A name that does not resolve has led to no Service.
  const [host = '', namespace] = call.address.split(/:/)[0]?.split('.') ?? [];
  const called = service?.metadata ?? { name: host, namespace };
  const outcome = { is: 'callFailed', service: called.name, namespace: called.namespace } as const;
  return caller ? firstGuess(assumptionsOf(examination.cluster, caller), outcome) : [];
}

function outcomeOf(cause: Cause | undefined): Outcome | undefined {
  switch (cause?.is) {
    case 'terminating':
    case 'exitedOnSigterm':
      return { is: 'terminated' };
    case 'notListening':
      return { is: 'notListening', ageMs: cause.seconds * 1_000 - 100 };
    case 'containerDown':
      return cause.reason === 'memory' ? { is: 'outOfMemory' } : undefined;
    default:
      return undefined;
  }
}

function guessAtPod(failed: FailedCall, outcome: Outcome | undefined): Guess[] {
  const { pod, examination } = failed;
  if (pod === undefined || outcome === undefined) return [];
  const all = assumptionsOf(examination.cluster, pod);
  const called = calledContainerOf(failed);
  // Beside a real program, a stand-in counts only if the call was for its port.
  const names = (called ? [called] : pod.spec.containers).map(({ name }) => name);
  const own = all.filter(({ container }) => names.includes(container));
  return own.length === names.length ? firstGuess(own, outcome) : [];
}

/** Returns the assumed calls in the order in which they were made, then the guess behind the cause. */
export function guessesOf(chain: readonly FailedCall[], cause: Cause | undefined): Guess[] {
  const last = chain.at(-1);
  return [...chain.flatMap(guessOfCall), ...(last ? guessAtPod(last, outcomeOf(cause)) : [])];
}
