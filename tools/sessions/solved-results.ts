/** Lists, reads and marks the solved results in `tests/sessions/COMMIT/solved`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { descriptions } from '../../src/cli/descriptions.ts';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { parseTaskName } from '../../src/lesson/exam/exam.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import type { TaskScore } from '../../src/lesson/exam/score.ts';
import { readIncident } from '../../src/lesson/incident/read-incident.ts';
import { isIncident } from '../../src/lesson/incident/selection.ts';
import { type LessonSource, readLesson } from '../../src/lesson/read/index.ts';
import {
  isSessionProblem,
  parseSession,
  type SessionFile,
} from '../../src/session/session-file.ts';
import { judgeSession } from '../../src/worker/sessions/judge-session.ts';
import { replayResult } from '../../src/worker/sessions/verify-result.ts';

export const sessionsFolder = join(import.meta.dirname, '../../tests/sessions');
export const lessonsFolder = join(import.meta.dirname, '../../lessons');
export const readLessonFile = readerOf(lessonsFolder);

export interface Mark {
  /** The ids of a lesson's solved steps, or of a task's met goals. */
  readonly solved: readonly string[];
  readonly points?: number;
}

/** A session, and the mark that its release gave it. */
export interface SolvedResult extends SessionFile {
  readonly mark: Mark;
}

/** Returns the names of all results, such as `b20d641b/solved/tasks/drain-a-node`. */
export const listResults = (): string[] =>
  readdirSync(sessionsFolder, { recursive: true, encoding: 'utf8' })
    .flatMap((path) => /^(\w+\/solved\/.*)\.json$/.exec(path.replaceAll('\\', '/'))?.[1] ?? [])
    .toSorted();

export function readResult(name: string): SolvedResult {
  const session = parseSession(readFileSync(join(sessionsFolder, `${name}.json`), 'utf8'));
  if (isSessionProblem(session)) throw new Error(session.detail);
  return session as SolvedResult;
}

/** Reads a lesson, a challenge or an incident. */
export const readSource = (id: string): LessonSource =>
  valueOf<LessonSource>((isIncident(id) ? readIncident : readLesson)(readLessonFile, id));

export const markOfScore = ({ goals, points }: TaskScore): Mark => ({
  solved: goals.flatMap(({ id, isMet }) => (isMet ? id : [])),
  points,
});

/** Marks a session as the page and `lesson results` do. */
export function markByReplay(session: SessionFile): Mark {
  const id = session.lesson?.id ?? '';
  const name = parseTaskName(id);
  if (name === undefined)
    return { solved: replayResult(session, readSource(id).lesson, descriptions).solved };
  const { task } = valueOf(readTask(readLessonFile, name));
  return markOfScore(judgeSession(session, task, descriptions));
}
