/** Steps through a picture's numbered moments. The simulation is not affected. */
import { translatePhrase } from '../../../lib/picture/phrase.ts';
import type { NumberedMoment } from '../../../lib/picture/picture.ts';
import { textSize } from '../../../lib/picture/text-size.ts';
import { dictionary } from './messages.ts';
import { shownPicture } from './shown.svelte.ts';

/** The real ms for a look at the picture, and for reading each pixel of a sentence's width. */
const LOOK_MS = 900;
const READING_MS = 5;

let timer: ReturnType<typeof setTimeout> | undefined;

export const sentenceOf = ({ sentence }: NumberedMoment): string =>
  translatePhrase(sentence, dictionary.current);

/** Shows the picture up to one moment, and stays there. */
export function showMoment(number: number | undefined): void {
  clearTimeout(timer);
  shownPicture.playing = number;
}

export const stopReplay = (): void => showMoment(undefined);

export function playMoments(
  [next, ...later]: readonly NumberedMoment[],
  current?: NumberedMoment,
): void {
  showMoment(current?.number ?? 0);
  const width = current ? textSize('caption', sentenceOf(current)).width : 0;
  timer = setTimeout(
    () => (next ? playMoments(later, next) : stopReplay()),
    LOOK_MS + READING_MS * width,
  );
}
