import type { AddressDiagnosis } from '../../../worker/protocol.ts';

/** The diagnosis of the browser's address. An audience window gets it from the presenter. */
class ShownFailure {
  current = $state.raw<AddressDiagnosis>();
}

export const shownFailure = new ShownFailure();
