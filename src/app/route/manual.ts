/** The addresses in the manual that the page links to. A section has its English anchor in every language. */
import type { LessonLanguage } from '../../lib/languages.ts';

export const manualTopics = {
  home: 'home.md',
  lesson: 'using.md#in-a-lesson',
  sandbox: 'using.md#try-things-yourself',
  catalogue: 'using.md#the-catalogue',
  storedWork: 'using.md#your-stored-work',
  exam: 'exams.md#mock-exams',
  dailyReview: 'exams.md#daily-review',
  onCall: 'on-call.md',
  teaching: 'teaching.md',
  assignment: 'teaching.md#make-an-assignment-on-the-page',
  plans: 'course-plans.md',
  presenting: 'teaching.md#present-a-demo',
  figure: 'teaching.md#put-a-live-figure-into-your-notes',
  marks: 'gradebook.md',
  hosting: 'hosting.md',
  class: 'classroom.md',
  board: 'classroom.md#the-board',
  differences: 'simplified.md',
  standIns: 'own-application.md#stand-in-images',
  imageCard: 'own-application.md#correct-what-is-assumed',
  ownFiles: 'own-application.md#bring-and-take-files',
  deploy: 'own-application.md#deploy-what-you-brought',
  npm: 'own-application.md#npm',
  node: 'node.md#what-works',
  downloads: 'guides.md#files-from-the-internet',
  addOns: 'add-ons.md',
  versions: 'versions.md',
  visitors: 'visitors.md',
} as const;

export type ManualTopic = keyof typeof manualTopics;

/** A topic, a program's entry in docs/settings.md, or a feature's anchor in docs/simplified.md. */
export type ManualTarget =
  | ManualTopic
  | { readonly program: string }
  | { readonly feature: string };

export const programAnchor = (program: string): string =>
  `program-${program.toLowerCase().replaceAll(/\W+/g, '-')}`;

function documentOf(target: ManualTarget): string {
  if (typeof target === 'string') return manualTopics[target];
  return 'program' in target
    ? `settings.md#${programAnchor(target.program)}`
    : `simplified.md#${target.feature}`;
}

/** Returns an address that is relative to the page. */
export const manualAddress = (target: ManualTarget, language: LessonLanguage): string =>
  `manual/${language}/${documentOf(target).replace('.md', '.html')}`;
