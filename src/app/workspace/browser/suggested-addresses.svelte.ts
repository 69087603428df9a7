import type { SuggestedAddress } from '../../../worker/protocol.ts';

/** The addresses that the browser offers. An audience window gets them from the presenter. */
class SuggestedAddresses {
  /** Undefined until they are known for the time that is shown. */
  current = $state.raw<readonly SuggestedAddress[]>();
}

export const suggestedAddresses = new SuggestedAddresses();
