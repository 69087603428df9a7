/** Whether what the words speak of is there (gate G11), and how the Chinese is set (gate G12). */
import { type LessonSource, namesIn, type SourceLocation } from '../../read/index.ts';
import { plainText, sentencesIn } from '../../plain-text.ts';
import type { Block, Span, StepWords } from '../../words.ts';
import type { Findings } from '../findings.ts';
import { lookAt, type Moment } from '../play-solution.ts';
import type { Plays } from '../rehearse.ts';

/** Objects that are named in a text exist when it is read. */
export function checkNarrative(source: LessonSource, plays: Plays, findings: Findings): void {
  const [[solution, sights] = ['', undefined]] = plays.solutions;
  for (const { id, predict } of source.lesson.steps) {
    const said = source.words.en.steps[id];
    const last: Moment = predict === undefined ? 'acted' : 'foreseen';
    const parts: [Moment, string, readonly Block[]][] = [
      ['begun', id, said?.task ?? []],
      [last, `${id}/done`, said?.done ?? []],
    ];
    for (const [moment, key, blocks] of parts) {
      const names = sights?.get(lookAt(id, moment))?.names;
      const missing = namesIn(sentencesIn(blocks).map(plainText).join(' ')).find(
        (name) => names?.includes(name) === false,
      );
      if (missing === undefined) continue;
      const cause = `nothing is called {${missing}} when this is read`;
      findings.tell(
        'G11',
        source.files.en.places.get(key) as SourceLocation,
        cause,
        undefined,
        `solutions/${solution}`,
      );
    }
  }
}

/** As the Chinese documentation of Kubernetes sets it; each with what to write instead. */
const style: readonly (readonly [RegExp, string])[] = [
  [/\p{Script=Han}\s*[,;:?!](?!\S*=)/u, 'full-width marks behind Chinese: ，；：？！'],
  [/\p{Script=Han}\.(?:\s|$)/u, 'a full stop behind Chinese is 。'],
  [
    /\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u,
    'a space between Chinese and Latin letters or digits',
  ],
  [/您/u, '你: the lessons speak to a friend'],
];

export function checkStyle({ lesson, files }: LessonSource, findings: Findings): void {
  // Before terms are marked: that splits the sentences.
  const { places, words } = files.zh;
  for (const { id } of lesson.steps) {
    const said = words.steps[id];
    if (said === undefined) continue;
    for (const [key, spans] of spansOf(said)) {
      for (const span of spans) {
        const text = typeof span === 'string' ? span : 'strong' in span ? span.strong : '';
        for (const [wrong, instead] of style) {
          const found = wrong.exec(text);
          if (found === null) continue;
          const place =
            places.get(key === '' ? id : `${id}/${key}`) ?? (places.get(id) as SourceLocation);
          findings.tell('G12', place, `"${found[0]}": ${instead}`);
        }
      }
    }
  }
}

/** Texts of a step by where they stand. */
function spansOf({
  task,
  goals,
  hints,
  predict,
  done,
}: StepWords): (readonly [string, readonly Span[]])[] {
  const inBlocks = (blocks: readonly Block[]): readonly Span[] => sentencesIn(blocks).flat();
  return [
    ['', inBlocks(task)],
    ['predict', [...(predict?.question ?? []), ...Object.values(predict?.options ?? {}).flat()]],
    ...Object.entries(goals).map(([id, spans]) => [`goal/${id}`, spans] as const),
    ...Object.entries(hints).map(([id, blocks]) => [`hint/${id}`, inBlocks(blocks)] as const),
    ['done', inBlocks(done)],
  ];
}
