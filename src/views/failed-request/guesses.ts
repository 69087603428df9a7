/** Finds the guesses of stand-ins that a failed request rests on. */
import type { Pod } from '../../api/types.gen.ts';
import type { Guess } from '../../lib/guesses/guess.ts';
import { guessBehind, type Outcome } from '../../lib/guesses/guess-behind.ts';
import { assumptionsOf } from '../../trace/assumptions.ts';
import type { Cause } from '../diagnosis/diagnosis.ts';
import type { Examination } from '../diagnosis/examination.ts';
import type { FailedCall } from './failed-call.ts';

function guessIn(pod: Pod | undefined, outcome: Outcome, { cluster }: Examination): Guess[] {
  const all = pod ? assumptionsOf(cluster, pod) : [];
  return all.flatMap((assumptions) => guessBehind(outcome, assumptions) ?? []).slice(0, 1);
}

function guessOfCall({ call, caller, service, examination }: FailedCall): Guess[] {
  // A name that does not resolve has led to no Service.
  const [host = '', namespace] = call.address.split(/:/)[0]?.split('.') ?? [];
  const called = service?.metadata ?? { name: host, namespace };
  const outcome = { is: 'callFailed', service: called.name, namespace: called.namespace } as const;
  return guessIn(caller, outcome, examination);
}

function outcomeOf(cause: Cause | undefined): Outcome | undefined {
  switch (cause?.is) {
    case 'terminating':
    case 'exitedOnSigterm':
    case 'gracePeriodOver':
      return { is: 'terminated' };
    case 'notListening':
      return { is: 'notListening', ageMs: cause.seconds * 1_000 - 100 };
    case 'containerDown':
      return cause.reason === 'memory' ? { is: 'outOfMemory' } : undefined;
    default:
      return undefined;
  }
}

/** Returns the assumed calls in the order in which they were made, then the guess behind the cause. */
export function guessesOf(chain: readonly FailedCall[], cause: Cause | undefined): Guess[] {
  const last = chain.at(-1);
  const outcome = outcomeOf(cause);
  return [
    ...chain.flatMap(guessOfCall),
    ...(last && outcome ? guessIn(last.pod, outcome, last.examination) : []),
  ];
}
