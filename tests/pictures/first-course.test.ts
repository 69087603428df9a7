/** Every step of the first course has a layout without flaws, also on a phone. */
import { expect, it } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { roomOf } from '../../src/cli/lesson/subjects/check-subjects.ts';
import { playPictures } from '../../src/cli/lesson/subjects/play-pictures.ts';
import { builtInLessons } from '../../src/lesson/check/built-in.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';

const ids = builtInLessons(
  readerOf('lessons'),
  ['a-cluster-that-heals-itself'],
  ['lessons', 'demos'],
);

it.each(ids)('%s', { timeout: 300_000 }, async (id) => {
  const source = loadLesson('lessons', id);
  const played = await playPictures(source);
  const flaws = played.flatMap((each) =>
    (['before', 'after'] as const).flatMap((time) =>
      [en, zh]
        .flatMap((words) =>
          [roomOf(each), pictureRooms.phone].flatMap((room) =>
            flawsOf(each[time], layOutPicture(each[time], room, words)),
          ),
        )
        .map((flaw) => `${each.step.id} ${time}: ${flaw}`),
    ),
  );
  expect([...new Set(flaws)]).toEqual([]);
  expect(played).not.toHaveLength(0);
});
