/** Opens and closes the card that shows what is assumed about an image. */
import type { AssumedField } from '../../../lib/assumptions.ts';
import { can } from '../../route/capabilities.ts';
import { guide, offersAids } from '../guide.ts';

/** The part of the card that is highlighted and focused when it opens. */
export type CardPart = AssumedField | 'calls' | 'skipped';

let opened = $state.raw<{ readonly image: string; readonly part: CardPart | undefined }>();

export const imageCard = {
  get opened() {
    return opened;
  },
  /** Whether this page has the card. Show a link to it only then. */
  get isAvailable(): boolean {
    const { helpLevel, hidesUpstreams } = guide.current;
    // In a challenge, the list of calls could give the answer away.
    const isAllowed = offersAids.current && helpLevel !== 'none' && hidesUpstreams !== true;
    return can.interact && can.query && isAllowed;
  },
  close(): void {
    opened = undefined;
  },
};

/** Opens the card of an image, which is named as in a Pod. */
export function openImageCard(image: string, part?: CardPart): void {
  if (imageCard.isAvailable) opened = { image, part };
}
