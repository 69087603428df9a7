/** Extracts from a lesson what the catalogue and the cheat sheet show of it. The build runs this. */
import type { Bilingual, CatalogueEntry, CheatSheetEntry, LessonModule } from './course.ts';
import { sentencesIn } from './plain-text.ts';
import type { LessonWords, Span, Term } from './words.ts';
import { addedStepsOf, wordsOfSteps } from './results/editions.ts';
import { maxPointsOf } from './results/points.ts';

export function catalogueEntryOf(source: LessonModule): CatalogueEntry {
  const { lesson, words } = source;
  // The terms, commands and bullets of a challenge would give away its cause.
  const isChallenge = lesson.kind === 'challenge';
  return {
    id: lesson.id,
    kind: lesson.kind ?? 'lesson',
    minutes: lesson.minutes,
    title: { en: words.en.title, zh: words.zh.title },
    about: { en: words.en.about, zh: words.zh.about },
    ...(lesson.topic && { topic: lesson.topic }),
    ...(lesson.difficulty && { difficulty: lesson.difficulty }),
    requires: lesson.requires ?? [],
    bullets: isChallenge ? [] : (lesson.bullets ?? []),
    steps: lesson.steps.map(({ id }) => id),
    ...(lesson.kind === 'assignment' && { maxPoints: maxPointsOf(lesson) }),
    ...(lesson.editions && { editions: lesson.editions }),
    addedSteps: addedStepsOf(lesson),
    terms: isChallenge ? [] : termsOf(source).map(({ en, zh }) => ({ en: en.name, zh: zh.name })),
    commands: isChallenge ? [] : commandsOf(source),
  };
}

/** Returns null for a lesson without a recap. */
export function cheatSheetEntryOf(source: LessonModule): CheatSheetEntry | null {
  const { en, zh } = source.words;
  if (en.recap === undefined && zh.recap === undefined) return null;
  const terms = termsOf(source);
  const pageIn = (language: keyof Bilingual): CheatSheetEntry['en'] => {
    const { recap } = source.words[language];
    const sentences = sentencesIn(recap?.blocks ?? []);
    const lists = recap?.blocks.flatMap((block) => ('list' in block ? block.list : [])) ?? [];
    return {
      terms: terms.map((term) => term[language]),
      facts: lists.filter((spans) => !spans.every(isLink)),
      commands: recap?.commands ?? [],
      links: sentences.flat().filter(isLink),
    };
  };
  return { id: source.lesson.id, en: pageIn('en'), zh: pageIn('zh') };
}

const isLink = (span: Span): span is Extract<Span, { link: string }> =>
  typeof span === 'object' && 'link' in span;

/** Returns the glossary terms that a lesson writes in bold, in either language. */
function termsOf({ lesson, words }: LessonModule): Bilingual<Term>[] {
  const ids = new Set(
    [words.en, words.zh].flatMap((each) => boldTermsIn(wordsOfSteps(lesson, each))),
  );
  return [...ids].flatMap((id) => {
    const en = words.en.terms?.[id] ?? words.zh.terms?.[id];
    return en === undefined ? [] : [{ en, zh: words.zh.terms?.[id] ?? en }];
  });
}

function boldTermsIn({ steps, end, recap }: LessonWords): string[] {
  const texts = Object.values(steps).flatMap(({ task, done }) => [...task, ...done]);
  return sentencesIn([...texts, ...end, ...(recap?.blocks ?? [])])
    .flat()
    .flatMap((span) => (typeof span === 'object' && 'strong' in span ? (span.term ?? []) : []));
}

/** Pairs the recap's commands by position: both languages list the same ones. */
function commandsOf({ words }: LessonModule): CatalogueEntry['commands'] {
  return (words.en.recap?.commands ?? []).map(({ command, comment }, at) => ({
    command,
    comment: { en: comment, zh: words.zh.recap?.commands[at]?.comment ?? comment },
  }));
}
