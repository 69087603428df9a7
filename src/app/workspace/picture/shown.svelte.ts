import type { Picture } from '../../../lib/picture/picture.ts';
import type { PictureLayout } from '../../../lib/picture/shapes.ts';

/** The close-up that is on the screen. Both are undefined while the main pane shows another view. */
class ShownPicture {
  picture = $state.raw<Picture | undefined>();
  layout = $state.raw<PictureLayout | undefined>();
}

export const shownPicture = new ShownPicture();
