/** Searches what the page offers besides the catalogue's entries, by titles and keywords in both languages. */
import { lessonLanguages } from '../../../lib/languages.ts';
import { startingPoints } from '../../../lib/starting-points.ts';
import { addressOf, addressOfLesson } from '../../route/address.ts';
import { can } from '../../route/capabilities.ts';
import { messages as starts } from '../starting-points/messages.ts';
import {
  HARDENING_COURSE,
  isPlacementSet,
  type LearningPath,
  practiceSetsIn,
} from './learning-paths.ts';
import { type QueryWord, SearchText } from './match.ts';
import { messages, titleOfPath } from './messages.ts';

interface Target {
  readonly href: string;
  /** The catalogue's section that a click scrolls to. */
  readonly section?: string;
  readonly opensSession?: boolean;
  /** Whether a click opens "Test my application" in the sandbox. */
  readonly opensTest?: boolean;
}

export interface FeatureResult extends Target {
  readonly title: string;
  readonly about: string;
}

type FeatureName = keyof typeof messages.current.features;

const TARGETS: Readonly<Record<FeatureName, Target>> = {
  whatIf: { href: addressOfLesson('rollout-without-errors'), opensSession: true },
  testApplication: { href: '#', opensTest: true },
  onCall: { href: '#on-call', section: 'on-call' },
  exams: { href: '#exams' },
  practice: { href: '#exams' },
  hardening: { href: '#path=run', section: `course-${HARDENING_COURSE}` },
  review: { href: '#review' },
  cheatSheet: { href: '#cheat-sheet' },
  plans: { href: '#plans' },
  marks: { href: '#marks' },
  challenges: { href: '#challenges', section: 'challenges' },
  demos: { href: '#demos', section: 'demos' },
  sandboxes: { href: '#lessons', section: 'sandboxes' },
  progress: { href: '#lessons', section: 'progress' },
};

function hasEveryWord(texts: readonly string[], query: readonly QueryWord[]): boolean {
  const text = new SearchText(texts.join(' '));
  return query.length > 0 && query.every((word) => text.find(word));
}

/** Returns the features, placement sets and paths that match, of those that this site has. */
export const searchFeatures = (
  query: readonly QueryWord[],
  paths: readonly LearningPath[],
): FeatureResult[] => [
  ...searchTargets(query, paths),
  ...searchPlacementSets(query, paths),
  ...searchPaths(query, paths),
];

function isOffered(name: FeatureName, paths: readonly LearningPath[]): boolean {
  if (name === 'practice') return paths.some(({ exams }) => practiceSetsIn(exams).length > 0);
  if (name === 'hardening')
    return paths.some(({ courses }) => courses.some(({ id }) => id === HARDENING_COURSE));
  if (name === 'testApplication') return can.openSessions;
  return (name !== 'marks' && name !== 'plans') || can.navigate;
}

const searchPlacementSets = (
  query: readonly QueryWord[],
  paths: readonly LearningPath[],
): FeatureResult[] =>
  paths
    .flatMap(({ exams }) => exams.filter(isPlacementSet))
    .flatMap(({ id, exam }) => {
      const texts = lessonLanguages
        .map((language) => messages[language])
        .flatMap((words) => [
          words.placementOf(exam),
          words.pathSteps.placement.title,
          words.placementKeywords,
        ]);
      const { placementOf, pathSteps } = messages.current;
      const found = {
        title: placementOf(exam),
        about: pathSteps.placement.about,
        href: `#exam=${id}`,
      };
      return hasEveryWord(texts, query) ? found : [];
    });

const searchPaths = (
  query: readonly QueryWord[],
  paths: readonly LearningPath[],
): FeatureResult[] =>
  paths.flatMap((path) => {
    const { id, aim, certification = '' } = path;
    const texts = lessonLanguages
      .map((language) => messages[language])
      .flatMap((words) => [words.paths[aim].title, words.paths[aim].keywords, words.pathKeywords]);
    const found = {
      title: titleOfPath(path),
      about: messages.current.paths[aim].about,
      href: `#path=${id}`,
    };
    return hasEveryWord([certification, ...texts], query) ? found : [];
  });

const searchTargets = (
  query: readonly QueryWord[],
  paths: readonly LearningPath[],
): FeatureResult[] =>
  (Object.keys(TARGETS) as FeatureName[]).flatMap((name) => {
    if (!isOffered(name, paths)) return [];
    const texts = lessonLanguages
      .map((language) => messages[language].features[name])
      .flatMap(({ title, keywords }) => [title, keywords]);
    return hasEveryWord(texts, query)
      ? { ...messages.current.features[name], ...TARGETS[name] }
      : [];
  });

export const searchStartingPoints = (query: readonly QueryWord[]): FeatureResult[] =>
  startingPoints.flatMap((name) => {
    const texts = lessonLanguages.flatMap((language) => {
      const { startsTitle, startKeywords } = messages[language];
      return [name, starts[language][name].title, startsTitle, startKeywords];
    });
    const { title, purpose: about } = starts.current[name];
    const href = addressOf(`#start=${name}`);
    return hasEveryWord(texts, query) ? { title, about, href, opensSession: true } : [];
  });
