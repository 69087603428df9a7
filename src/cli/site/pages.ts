/** The content of the plain pages: an index for each language, and a page for each lesson. */
import type { LessonSource } from '../../lesson/read/index.ts';
import { languagesOf } from '../../lesson/read/languages.ts';
import { languages, type LessonLanguage, lessonLanguages } from '../../lib/languages.ts';
import { indexPath, lessonPath } from './address.ts';
import type { SiteImage } from './images.ts';
import { type Markup, markup } from './markup.ts';
import { renderRecap } from './recap.ts';
import type { Section } from './sections.ts';
import { texts } from './texts.ts';

export interface PageVersion {
  readonly language: LessonLanguage;
  /** The page's folder below the site's, with a final slash. */
  readonly path: string;
}

export interface PageSummary extends PageVersion {
  readonly title: string;
  readonly description: string;
  /** The page in each of its languages, including this one. */
  readonly versions: readonly PageVersion[];
  readonly picture?: (SiteImage & { readonly alt: string }) | undefined;
}

export interface PlainPage extends PageSummary {
  readonly content: Markup;
}

/** Returns the relative address of the site's folder. Relative links let the folder be moved. */
export const rootFrom = ({ path }: PageVersion): string => path.replaceAll(/[^/]+/g, '..');

export const pagesOf = (
  sections: readonly Section[],
  pictureOf: (language: LessonLanguage, id: string) => SiteImage | undefined,
): PlainPage[] => [
  ...lessonLanguages.map((language) => indexPage(sections, language)),
  ...sections.flatMap((section) =>
    section.lessons.flatMap((source) =>
      versionsOf(source).map((page) =>
        lessonPage(page, source, section, sections, pictureOf(page.language, source.lesson.id)),
      ),
    ),
  ),
];

const versionsOf = ({ lesson, onlyLanguage }: LessonSource): PageVersion[] =>
  languagesOf(onlyLanguage).map((language) => ({
    language,
    path: lessonPath(language, lesson.id),
  }));

function linkTo(
  { lesson, words, onlyLanguage }: LessonSource,
  from: PageVersion,
  rel?: string,
): Markup {
  const language = onlyLanguage ?? from.language;
  const attributes = [rel && markup` rel="${rel}"`, langAttribute(onlyLanguage)];
  const href = rootFrom(from) + lessonPath(language, lesson.id);
  return markup`<a href="${href}"${attributes}>${words[language].title}</a>`;
}

const langAttribute = (language: LessonLanguage | undefined): Markup | undefined =>
  language && markup` lang="${languages[language].tag}"`;

function indexPage(sections: readonly Section[], language: LessonLanguage): PlainPage {
  const text = texts[language];
  const page = { language, path: indexPath(language) };
  const contents = sections.map(
    ({ id, title }) => markup`<a href="#${id}">${title[language]}</a>\n`,
  );
  const entry = (source: LessonSource): Markup => markup`<li>
  ${linkTo(source, page)} <small>${text.minutes(source.lesson.minutes)}</small>
  <p${langAttribute(source.onlyLanguage)}>${source.words[language].about}</p>
</li>\n`;
  const lists = sections.map(
    ({ id, title, lessons }) => markup`<h2 id="${id}">${title[language]}</h2>
<ol class="lessons">${lessons.map(entry)}</ol>\n`,
  );
  return {
    ...page,
    title: text.indexTitle,
    description: text.about,
    versions: lessonLanguages.map((each) => ({ language: each, path: indexPath(each) })),
    content: markup`<h1>${text.indexTitle}</h1>
<p class="summary">${text.about}</p>
${startButton(page, text.open)}
<nav class="contents" aria-label="${text.contents}">${contents}</nav>
${lists}`,
  };
}

const startButton = (
  page: PageVersion,
  label: string,
  hash = '',
): Markup => markup`<p class="start">
  <a href="${rootFrom(page)}?lang=${page.language}${hash}">${label}</a>
  <small>${texts[page.language].needs}</small>
</p>`;

function lessonPage(
  page: PageVersion,
  source: LessonSource,
  section: Section,
  sections: readonly Section[],
  image: SiteImage | undefined,
): PlainPage {
  const { language } = page;
  const text = texts[language];
  const { id, kind = 'lesson', minutes, difficulty, requires = [] } = source.lesson;
  const { title, about } = source.words[language];
  const picture = image && { ...image, alt: text.pictureAlt(title) };
  const facts = [
    section.isCourse && text.position(section.lessons.indexOf(source) + 1, section.lessons.length),
    difficulty && text.difficulties[difficulty],
    text.minutes(minutes),
  ].filter(Boolean);
  const recap = renderRecap(source, language);
  // A challenge's prerequisites would hint at its cause.
  const prerequisites = lessonsIn(sections)
    .filter(({ lesson }) => kind !== 'challenge' && requires.includes(lesson.id))
    .map((required) => markup`<li>${linkTo(required, page)}</li>`);
  const series = lessonsIn(
    section.isCourse ? sections.filter(({ isCourse }) => isCourse) : [section],
  );
  const neighbour = (rel: 'prev' | 'next', offset: number): Markup | undefined => {
    const other = series[series.indexOf(source) + offset];
    return (
      other && markup`<p class="${rel}"><small>${text[rel]}</small> ${linkTo(other, page, rel)}</p>`
    );
  };
  const neighbours = [neighbour('prev', -1), neighbour('next', 1)];
  return {
    ...page,
    title,
    description: about,
    versions: versionsOf(source),
    picture,
    content: markup`<p class="quiet"><a href="../#${section.id}">${section.title[language]}</a> · ${facts.join(' · ')}</p>
<h1>${title}</h1>
<p class="summary">${about}</p>
${kind === 'challenge' && markup`<p>${text.challengeAbout}</p>`}
${startButton(page, text.start[kind === 'task' || kind === 'assignment' ? 'lesson' : kind], `#lesson=${id}`)}
${picture && markup`<img class="picture" src="${rootFrom(page)}${picture.path}" alt="${picture.alt}" width="${picture.width}" height="${picture.height}">`}
${recap && markup`<h2>${text.recap}</h2>\n${recap}`}
${prerequisites.length > 0 && markup`<h2>${text.requires}</h2>\n<ul>${prerequisites}</ul>`}
${series.length > 1 && markup`<nav class="neighbours" aria-label="${text.neighbours}">${neighbours}</nav>`}`,
  };
}

const lessonsIn = (sections: readonly Section[]): LessonSource[] =>
  sections.flatMap(({ lessons }) => lessons);
