/** Parses a lesson's prerequisites, topic, concepts and exam coverage. */
import type { Difficulty, Syllabus, Topic } from '../lesson.ts';
import { examBullets } from './exam-bullets-data.ts';
import { suggestName } from './problems.ts';
import type { SourceLocations } from './step-part.ts';
import type { YamlPart } from './yaml-part.ts';

/** The domains of the CNCF's exams, as its curricula of 2025 name them. */
export const exams = {
  KCNA: [
    'kubernetes-fundamentals',
    'container-orchestration',
    'cloud-native-application-delivery',
    'cloud-native-architecture',
  ],
  CKAD: [
    'application-design-and-build',
    'application-deployment',
    'application-observability-and-maintenance',
    'application-environment-configuration-and-security',
    'services-and-networking',
  ],
  CKA: [
    'cluster-architecture-installation-and-configuration',
    'workloads-and-scheduling',
    'services-and-networking',
    'storage',
    'troubleshooting',
  ],
};

type Exam = keyof typeof exams;

const topics: readonly Topic[] = [
  'basics',
  'workloads',
  'networking',
  'configuration',
  'storage',
  'scheduling',
  'security',
  'observability',
  'cluster',
];
const difficulties: readonly Difficulty[] = ['beginner', 'intermediate', 'advanced'];

export const syllabusKeys = [
  'topic',
  'difficulty',
  'requires',
  'teaches',
  'curriculum',
  'bullets',
] as const;

export function readSyllabus(
  {
    topic,
    difficulty,
    bullets,
    requires,
    teaches,
    curriculum,
  }: Partial<Record<keyof Syllabus, YamlPart>>,
  places: SourceLocations,
): Syllabus {
  if (requires !== undefined) places.set('requires', requires.place);
  return {
    ...(topic && { topic: topic.oneOf(topics) }),
    ...(difficulty && { difficulty: difficulty.oneOf(difficulties) }),
    ...(bullets && { bullets: bullets.items().map(readBullet) }),
    ...(requires && { requires: requires.items().map((each) => each.id()) }),
    ...(teaches && { teaches: teaches.items().map((each) => each.text()) }),
    ...(curriculum && { curriculum: readCurriculum(curriculum) }),
  };
}

function readBullet(part: YamlPart): string {
  const id = part.text();
  if (!Object.hasOwn(examBullets, id)) {
    part.report(`unknown exam bullet "${id}": \`kubarium lesson coverage\` lists them`);
  }
  return id;
}

function readCurriculum(part: YamlPart): Record<string, string[]> {
  const names = Object.keys(exams) as Exam[];
  const given = part.fields([], names);
  return Object.fromEntries(
    names.map((exam) => [exam, given[exam]?.items().map((each) => readDomain(each, exam)) ?? []]),
  );
}

function readDomain(part: YamlPart, exam: Exam): string {
  const domain = part.text();
  if (!exams[exam].includes(domain)) {
    const known = suggestName(domain, exams[exam]) || `; available: ${exams[exam].join(', ')}`;
    part.report(`${exam} has no domain "${domain}"${known}`);
  }
  return domain;
}
