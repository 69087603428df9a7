/** Searches what the page offers besides the catalogue's entries, by titles and keywords in both languages. */
import { lessonLanguages } from '../../../lib/languages.ts';
import { startingPoints } from '../../../lib/starting-points.ts';
import { addressOf, addressOfLesson } from '../../route/address.ts';
import { can } from '../../route/capabilities.ts';
import { messages as starts } from '../starting-points/messages.ts';
import { type QueryWord, SearchText } from './match.ts';
import { messages } from './messages.ts';

interface Target {
  readonly href: string;
  /** The catalogue's section that a click scrolls to. */
  readonly section?: string;
  readonly opensSession?: boolean;
}

export interface FeatureResult extends Target {
  readonly title: string;
  readonly about: string;
}

type FeatureName = keyof typeof messages.current.features;

const TARGETS: Readonly<Record<FeatureName, Target>> = {
  whatIf: { href: addressOfLesson('rollout-without-errors'), opensSession: true },
  onCall: { href: '#on-call', section: 'on-call' },
  exams: { href: '#exams' },
  review: { href: '#review' },
  cheatSheet: { href: '#cheat-sheet' },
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

export const searchFeatures = (query: readonly QueryWord[]): FeatureResult[] =>
  (Object.keys(TARGETS) as FeatureName[]).flatMap((name) => {
    if (name === 'marks' && !can.navigate) return [];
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
