/** Gate G13: a lesson ends with a task that clicking cannot solve, and with a recap. */
import { isReadOnlyLine } from '../../goals/read-only-commands.ts';
import { sentencesIn } from '../../plain-text.ts';
import type { LessonSource, SourceLocation } from '../../read/index.ts';
import { type Click, clicksIn } from '../click.ts';
import type { Findings } from '../findings.ts';
import type { PlayResults } from '../play-all.ts';
import { attemptKey, type Attempt } from '../attempts.ts';

/** Runs the checks that need no cluster. */
export function checkOwnTask(source: LessonSource, findings: Findings): void {
  const { lesson, places } = source;
  for (const key of ['topic', 'difficulty'] as const) {
    if (lesson[key] !== undefined) continue;
    findings.report(
      'G13',
      places.get('id') as SourceLocation,
      `a lesson of this course needs "${key}"`,
    );
  }
  checkRecap(source, findings);
  const last = lesson.steps.at(-1);
  if (last?.goals.every(({ answer }) => answer?.type === 'object') === true) {
    const cause = `the last step "${last.id}" only asks the learner to pick an object: it must be a task`;
    findings.report('G13', places.get(last.id) as SourceLocation, cause);
  }
  for (const { type, words, place } of buttonsOfLastStep(source)) {
    if (type === 'visit' || isReadOnlyLine(words)) continue;
    const cause = `\`${words}\` is a button in the last step: only read-only commands may be buttons there`;
    findings.report('G13', place, cause);
  }
}

function checkRecap({ files, places: own }: LessonSource, findings: Findings): void {
  for (const { words, places } of [files.en, files.zh]) {
    const { blocks = [], commands = [] } = words.recap ?? {};
    const hasLink = sentencesIn(blocks)
      .flat()
      .some((span) => typeof span === 'object' && 'link' in span);
    if (blocks.some((block) => 'list' in block) && commands.length > 0 && hasLink) continue;
    const cause = 'the lesson needs a `## recap` with a list, a block of commands and a link';
    const place = places.get('recap') ?? places.get('end') ?? own.get('id');
    findings.report('G13', place as SourceLocation, cause);
  }
}

/** Returns the buttons in the last step's text and in all its hints. */
function buttonsOfLastStep({ lesson, words, files }: LessonSource): Click[] {
  const { id = '' } = lesson.steps.at(-1) ?? {};
  const { task = [], hints = {} } = words.en.steps[id] ?? {};
  const at = (key: string): SourceLocation => files.en.places.get(key) as SourceLocation;
  return [
    ...clicksIn(task, at(id)),
    ...Object.entries(hints).flatMap(([hint, blocks]) =>
      clicksIn(blocks, at(`${id}/hint/${hint}`)),
    ),
  ];
}

/** Returns an attempt that clicks Apply and every button of the last step, if it has any. */
export function clickOnlyAttempts(source: LessonSource): Attempt[] {
  const { id: step = '', open } = source.lesson.steps.at(-1) ?? {};
  const place = source.places.get(step) as SourceLocation;
  const actions = open === undefined ? [] : [{ place, command: `kubectl apply -f ${open}` }];
  const clicks = buttonsOfLastStep(source);
  if (actions.length + clicks.length === 0) return [];
  return [{ step, actions, clicks, isExpected: ({ isSolved }) => !isSolved }];
}

export function checkClicking(
  source: LessonSource,
  { attempts }: PlayResults,
  findings: Findings,
): void {
  for (const attempt of clickOnlyAttempts(source)) {
    const key = attemptKey(attempt);
    const checkpoints = [key, ...attempt.clicks.map((_, number) => `${key} ${number}`)];
    if (!checkpoints.some((checkpoint) => attempts.get(checkpoint)?.isSolved === true)) continue;
    const cause = `the last step "${attempt.step}" is solved by clicking its buttons or Apply`;
    findings.report('G13', source.places.get(attempt.step) as SourceLocation, cause);
  }
}
