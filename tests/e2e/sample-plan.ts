/** A small course plan with a task of each kind. */
import { readFileSync } from 'node:fs';
import type { Download } from '@playwright/test';

export const tasks = {
  demo: { id: 't-demo', kind: 'demo', lesson: 'one-goes-one-comes', points: 0 },
  lesson: { id: 't-lesson', kind: 'lesson', lesson: 'what-is-kubernetes', points: 6 },
  assignment: { id: 't-web', kind: 'assignment', lesson: 'run-a-web-server', points: 20 },
  incident: { id: 't-incident', kind: 'incident', lesson: 'incident-1-1-monday', points: 10 },
  exam: { id: 't-exam', kind: 'exam', exam: 'kcna', seed: 7, points: 30 },
};

export const samplePlan = {
  id: 'sample',
  revision: 1,
  language: 'en',
  title: 'Cloud <b>basics</b> & more',
  about: 'Bring a laptop.',
  weeks: [
    {
      id: 'w1',
      title: 'Week 1',
      due: '2020-03-01',
      outcomes: ['Name the parts of a cluster'],
      tasks: [tasks.demo, tasks.lesson],
    },
    {
      id: 'w2',
      title: 'Week 2',
      due: '2099-03-08',
      outcomes: ['Run a Deployment', 'Find the cause of an outage'],
      tasks: [tasks.assignment, tasks.incident, tasks.exam],
    },
  ],
  retired: [],
};

export const packOfPlan = (plan: object): string =>
  JSON.stringify({ format: 'kubarium-lessons', version: 3, plan, lessons: [], files: {} });

export const bytesOf = async (download: Promise<Download>): Promise<Buffer> =>
  readFileSync(await (await download).path());
