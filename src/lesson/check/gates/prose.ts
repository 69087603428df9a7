/**
 * Checks that the objects named in the text exist (gate G11), and Chinese typography (gate G12).
 */
import { type LessonSource, namesIn, type SourceLocation } from '../../read/index.ts';
import { plainText, sentencesIn } from '../../plain-text.ts';
import type { Block, Span, StepWords } from '../../words.ts';
import type { Findings } from '../findings.ts';
import { checkpointName, type StepPhase } from '../play-solution.ts';
import type { PlayResults } from '../play-all.ts';

/** Checks that each object named in a text exists when the text is read. */
export function checkNarrative(source: LessonSource, plays: PlayResults, findings: Findings): void {
  const [[solution, results] = ['', undefined]] = plays.solutions;
  for (const { id, predict } of source.lesson.steps) {
    const stepWords = source.words.en.steps[id];
    const last: StepPhase = predict === undefined ? 'acted' : 'foreseen';
    const parts: [StepPhase, string, readonly Block[]][] = [
      ['begun', id, stepWords?.task ?? []],
      [last, `${id}/done`, stepWords?.done ?? []],
    ];
    for (const [phase, key, blocks] of parts) {
      const names = results?.get(checkpointName(id, phase))?.names;
      const missing = namesIn(sentencesIn(blocks).map(plainText).join(' ')).find(
        (name) => names?.includes(name) === false,
      );
      if (missing === undefined) continue;
      const cause = `{${missing}} matches no object when this text is shown`;
      findings.report(
        'G11',
        source.files.en.places.get(key) as SourceLocation,
        cause,
        undefined,
        `solutions/${solution}`,
      );
    }
  }
}

/** The style rules of Kubernetes' Chinese documentation, each with its fix. */
const style: readonly (readonly [RegExp, string])[] = [
  [
    /\p{Script=Han}\s*[,;:?!](?!\S*=)/u,
    'use full-width punctuation after Chinese text: ，；：？！',
  ],
  [/\p{Script=Han}\.(?:\s|$)/u, 'end a Chinese sentence with 。'],
  [
    /\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u,
    'put a space between Chinese and Latin letters or digits',
  ],
  [/您/u, 'use the informal 你'],
];

export function checkStyle(source: LessonSource, findings: Findings): void {
  const { lesson, files, onlyLanguage } = source;
  if (onlyLanguage === 'en') return;
  // Use the text before glossary terms are marked, which splits the sentences.
  const { places, words } = files.zh;
  for (const { id } of lesson.steps) {
    const stepWords = words.steps[id];
    if (stepWords === undefined) continue;
    for (const [key, spans] of spansOf(stepWords)) {
      const place =
        places.get(key === '' ? id : `${id}/${key}`) ?? (places.get(id) as SourceLocation);
      for (const problem of styleProblems(spans)) findings.report('G12', place, problem);
    }
  }
}

/** Returns the typographical errors of a Chinese text. */
export function styleProblems(spans: readonly Span[]): string[] {
  return spans.flatMap((span) => {
    const text = typeof span === 'string' ? span : 'strong' in span ? span.strong : '';
    return style.flatMap(([wrong, instead]) => {
      const found = wrong.exec(text);
      return found === null ? [] : `"${found[0]}": ${instead}`;
    });
  });
}

/** Returns the texts of a step, each with its location key. */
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
