/** Opens and closes the card that shows what is assumed about an image. */
import type { AssumedField } from '../../../lib/assumptions.ts';
import { can } from '../../route/capabilities.ts';
import { offersAids } from '../guide.ts';

/** The part of the card that is highlighted and focused when it opens. */
export type CardPart = AssumedField | 'calls' | 'skipped';

let opened = $state.raw<{ readonly image: string; readonly part: CardPart | undefined }>();

export const imageCard = {
  get opened() {
    return opened;
  },
  /** Whether this page has the card. Show a link to it only then. */
  get isAvailable(): boolean {
    return can.interact && can.query && offersAids.current;
  },
  close(): void {
    opened = undefined;
  },
};

/** Opens the card of an image, which is named as in a Pod. */
export function openImageCard(image: string, part?: CardPart): void {
  if (imageCard.isAvailable) opened = { image, part };
}
