/** The steps of the paths that are more than a list of courses: passing an exam, and teaching. */
import type { ExamEntry } from '../../../worker/for-lessons.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { addressOf } from '../../route/address.ts';
import { contents, paths } from './entries.ts';
import {
  isPlacementSet,
  type LearningPath,
  mockExamsIn,
  practiceSetsIn,
} from './learning-paths.ts';
import { messages } from './messages.ts';

interface StepLink {
  readonly text: string;
  readonly href: string;
  readonly opensSession?: boolean;
}

interface PathStep {
  readonly id: keyof typeof messages.current.pathSteps;
  readonly links?: readonly StepLink[];
  /** Commands for the teacher's own computer. */
  readonly commands?: readonly string[];
}

const linksTo = (exams: readonly ExamEntry[]): StepLink[] =>
  exams.map(({ id, title }) => ({ text: title[i18n.lessonLanguage], href: `#exam=${id}` }));

const examSteps = ({ exams }: LearningPath): PathStep[] => [
  { id: 'placement', links: linksTo(exams.filter(isPlacementSet)) },
  { id: 'lessons' },
  { id: 'practice', links: linksTo(practiceSetsIn(exams)) },
  { id: 'review', links: [{ text: messages.current.dailyReview, href: '#review' }] },
  { id: 'mock', links: linksTo(mockExamsIn(exams)) },
];

function teachingSteps(): PathStep[] {
  const { demos, ownCluster, plans, marks } = messages.current;
  return [
    { id: 'plan', links: [{ text: plans, href: '#plans' }] },
    { id: 'present', links: contents.demos.length > 0 ? [{ text: demos, href: '#demos' }] : [] },
    { id: 'assign', links: [{ text: ownCluster, href: addressOf('#'), opensSession: true }] },
    {
      id: 'classSet',
      links: linksTo(paths.flatMap(({ exams }) => practiceSetsIn(exams)[0] ?? [])),
    },
    { id: 'mark', links: [{ text: marks, href: '#marks' }] },
    { id: 'liveClass', commands: ['npx kubarium classroom --host 0.0.0.0'] },
    {
      id: 'write',
      commands: [
        'npx kubarium lesson new scale-web',
        'npx kubarium lesson check scale-web',
        'npx kubarium lesson pack scale-web --out week-1.json',
      ],
    },
  ];
}

/** Returns a path's steps, without those that lead nowhere on this site. A path of courses has none. */
export function stepsOfPath(path: LearningPath): PathStep[] {
  if (path.aim !== 'exam' && path.aim !== 'teach') return [];
  const steps = path.aim === 'exam' ? examSteps(path) : teachingSteps();
  return steps.filter(({ links }) => links?.length !== 0);
}
