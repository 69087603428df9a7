import type { Picture } from '../../../lib/picture/picture.ts';
import type { PictureLayout } from '../../../lib/picture/shapes.ts';
import type { PictureView } from '../../../worker/protocol.ts';

/** An open close-up. An audience window receives it from the presenter's page. */
export interface OpenCloseUp {
  /** Undefined while it loads, or if there is nothing to draw. */
  readonly view: PictureView | undefined;
  /** Changes with the subject, and with each seek. Nothing is animated from one scene to another. */
  readonly scene: string;
  /** Whether the answer for the shown time is still to come. */
  readonly isStale: boolean;
  /** The name of the object that was chosen. A lesson explains a step's picture itself. */
  readonly name?: string | undefined;
}

class ShownPicture {
  /** The close-up stays open while the whole cluster is shown. */
  closeUp = $state.raw<OpenCloseUp | undefined>();
  /** The picture on the screen. Both are undefined while the main pane shows another view. */
  picture = $state.raw<Picture | undefined>();
  layout = $state.raw<PictureLayout | undefined>();
  /** The pixels that the drawing needs on a phone. They only grow within a scene, so that the task below rarely moves. */
  phoneHeight = $state<number | undefined>();
  /** During a replay: the number of the last moment that is revealed, or 0 before the first. */
  playing = $state<number | undefined>();
}

export const shownPicture = new ShownPicture();
