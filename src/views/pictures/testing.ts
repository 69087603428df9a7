/** Lets a test read a picture as text. */
import { flawsOf } from '../../lib/picture/flaws.ts';
import { layOutPicture } from '../../lib/picture/layout.ts';
import type { Dictionary } from '../../lib/picture/phrase.ts';
import type { Picture } from '../../lib/picture/picture.ts';
import { pictureRooms } from '../../lib/picture/rooms.ts';
import { textFormOf } from '../../lib/picture/text-form.ts';

/** Returns the text form, followed by the flaws of its layout on a laptop. */
export const printPicture = (picture: Picture, dictionary: Dictionary): string =>
  [
    ...textFormOf(picture, dictionary).map(({ depth, text }) => '  '.repeat(depth) + text),
    ...flawsOf(picture, layOutPicture(picture, pictureRooms.full, dictionary)).map(
      (flaw) => `FLAW: ${flaw}`,
    ),
  ].join('\n');
