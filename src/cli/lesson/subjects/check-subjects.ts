/** Gate G19: each step's picture has its subject, can be read on a laptop, and agrees with the explanation. */
import { messages as en } from '../../../app/locales/en/picture-words.ts';
import { messages as zh } from '../../../app/locales/zh/picture-words.ts';
import { type CheckOutcome, Findings, isSubjectWaiver } from '../../../lesson/check/findings.ts';
import type { LessonSource } from '../../../lesson/read/index.ts';
import { wordsFiles } from '../../../lesson/read/languages.ts';
import { subjectPlace } from '../../../lesson/read/references.ts';
import { itemsIn } from '../../../lib/picture/items.ts';
import { layOutPicture } from '../../../lib/picture/layout.ts';
import type { Item, Picture } from '../../../lib/picture/picture.ts';
import { pictureRooms } from '../../../lib/picture/rooms.ts';
import type { PictureLayout } from '../../../lib/picture/shapes.ts';
import type { Size } from '../../../lib/picture/text-size.ts';
import type { StepPictures } from './play-pictures.ts';

export interface SubjectCheckOptions {
  /** Whether a subject that the author did not write gives only warnings. */
  readonly isOwn: boolean;
  /** Whether only one step was played. */
  readonly isPartial?: boolean;
}

const advice = 'name fewer objects or fields in "subject"';
const times = ['before', 'after'] as const;

export function checkSubjects(
  source: LessonSource,
  played: readonly StepPictures[],
  { isOwn, isPartial }: SubjectCheckOptions,
): CheckOutcome {
  const findings = new Findings(source.proofs.waivers, isOwn);
  for (const pictures of played) {
    const {
      step: { id },
      subject: { isDerived, isPreset, isKept },
    } = pictures;
    if (isKept) continue;
    const causes = {
      subject: findMissing(pictures),
      size: findUnreadable(pictures),
      numbers: findWrongNumbers(pictures, source),
    };
    const origin = isDerived ? ', whose subject comes from its goals' : '';
    for (const [topic, list] of Object.entries(causes))
      for (const cause of list)
        findings[isDerived || isPreset ? 'reportBreach' : 'report'](
          'G19',
          subjectPlace(source.places, id),
          `step "${id}"${origin}: ${cause}`,
          `${topic} ${id}`,
        );
  }
  if (!isPartial) findings.checkWaivers(isSubjectWaiver);
  return findings.outcome;
}

/** Returns the room that a step's picture has in a window of 1366x650. */
export const roomOf = ({ step, subject }: StepPictures): Size =>
  (step.open ?? subject.beside) === undefined ? pictureRooms.full : pictureRooms.shared;

const itemsOf = ({ root }: Picture): Item[] => itemsIn(root);

function findMissing(pictures: StepPictures): string[] {
  const { subject, missing, picks = {} } = pictures;
  const drawn = new Set(itemsOf(pictures.before).map(({ key }) => key));
  return [
    // A goal may name an object in order to forbid it.
    ...(subject.isDerived ? [] : missing).map(
      (target) => `"${target}" never exists in the first solution`,
    ),
    ...times
      .filter(
        (time) =>
          !itemsOf(pictures[time]).some(
            (item) => item.type === 'lanes' || (item.type === 'group' && item.frame),
          ),
      )
      .map(
        (time) =>
          `the picture is empty ${time} the action; add an object to "of", or an "outline" to a goal`,
      ),
    ...Object.entries(picks)
      .filter(([, keys]) => !keys.some((key) => drawn.has(key)))
      .map(([option]) => `the picture has no shape to pick for the option "${option}"`),
  ];
}

function findUnreadable(pictures: StepPictures): string[] {
  const room = roomOf(pictures);
  return times.flatMap((time) => {
    const picture = pictures[time];
    const layouts = [en, zh].map((words) => layOutPicture(picture, room, words));
    const layout = layouts.find(({ fits }) => !fits);
    if (layout === undefined) {
      const folded = [...new Set(layouts.flatMap((each) => findFolded(pictures, picture, each)))];
      return folded.length === 0
        ? []
        : `the picture has no room for all of ${folded.join(', ')} ${time} the action; ${advice}`;
    }
    const needed = [layout.width, layout.height]
      .map((length) => Math.ceil(length * layout.scale))
      .join('x');
    return `the picture is too small to read ${time} the action: it needs ${needed} px and has ${room.width}x${room.height}; ${advice}`;
  });
}

/** Returns the named targets that folding leaves out, or some of whose fields it does. */
function findFolded(
  { named, subject }: StepPictures,
  picture: Picture,
  { arrangement }: PictureLayout,
): string[] {
  const partsOf = (uid: string, items: readonly Item[]): string[] =>
    items
      .filter(({ key }) => key === uid)
      .flatMap(itemsIn)
      // The other forms choose their details themselves.
      .map(({ field }) => (subject.form === 'objects' && field ? field.path : uid));
  return [...named].flatMap(([uid, target]) => {
    const kept = new Set(partsOf(uid, itemsIn(arrangement.root)));
    return partsOf(uid, itemsOf(picture)).every((part) => kept.has(part)) ? [] : target;
  });
}

/** Returns the length of the numbered list in a step's explanation, for each file of texts. */
export const explanationLengths = (
  { words, onlyLanguage }: LessonSource,
  step: string,
): (readonly [file: string, length: number])[] =>
  (onlyLanguage ? [onlyLanguage] : (['en', 'zh'] as const)).map((language) => {
    const done = words[language].steps[step]?.done ?? [];
    const [length = 0] = done.flatMap((block) =>
      'list' in block && block.isOrdered ? block.list.length : [],
    );
    return [wordsFiles[language], length];
  });

function findWrongNumbers(
  { step, subject: { numbers = [] }, after }: StepPictures,
  source: LessonSource,
): string[] {
  if (numbers.length === 0) return [];
  return [
    ...numbers
      .filter((moment) => !after.moments.some(({ id }) => id === moment))
      .map(
        (moment) =>
          `the moment "${moment}" does not happen in the first solution, or happens before an earlier one of "numbers"`,
      ),
    ...explanationLengths(source, step.id)
      .filter(([, length]) => length !== numbers.length)
      .map(
        ([file, length]) =>
          `"numbers" has ${numbers.length}, but the numbered list of "done" in ${file} has ${length}`,
      ),
  ];
}
