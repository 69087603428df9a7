/** Solves a step in the page as a learner who follows its text would. */
import { actionText, type LearnerAction } from '../../src/lesson/course.ts';
import type { Step } from '../../src/lesson/lesson.ts';
import { type LessonSource, namesIn, withNames } from '../../src/lesson/read/index.ts';
import { parseTerminalComment, terminalName } from '../../src/lib/terminal/terminal-name.ts';
import { pressButton } from '../../src/lib/web/html-form.ts';
import type { VisitRequest } from '../../src/programs/browser/browser.ts';
import { parseInterruption } from '../../src/session/interruption.ts';
import { parseFault } from '../../src/world/inputs/parse-fault.ts';
import type { HeldPage } from './held-page.ts';

/** Simulated ms for reading a task. */
const readingMs = 5_000;
const terminal = 'console';
const onlyReads =
  /^(?!.*( -[wfX]\b|--watch|>|\b[A-Z]{3,}\b))(kubectl (get|describe|logs|top|auth|explain|version)\b|(kubectl exec .* -- |ssh \S+ )?(cat|ls|grep|curl|wget|nslookup|hostnamectl|git log|nodetool status)( |$))/;

const taskCommands = ({ words }: LessonSource, step: string): string[] =>
  (words.en.steps[step]?.task ?? []).flatMap((block) => ('command' in block ? block.command : []));

const includes = (actions: readonly LearnerAction[], command: string): boolean =>
  actions.some((action) => actionText(action).includes(command));

type Solution = LessonSource['proofs']['solutions'][string];

/** Returns the solution that has the most of the tasks' commands. */
function closestSolution(source: LessonSource): Solution {
  const count = (solution: Solution): number =>
    Object.entries(solution).flatMap(([step, actions]) =>
      taskCommands(source, step).filter((command) => includes(actions, command)),
    ).length;
  return Object.values(source.proofs.solutions).toSorted((a, b) => count(b) - count(a))[0] ?? {};
}

/** Begins a step, and resolves when its task is shown. */
export async function beginStep(page: HeldPage, { id, open }: Step): Promise<void> {
  if (page.status.lesson?.step !== id) await page.move({ do: 'begin', step: id });
  await page.advanceUntil('the step to begin', (status) => status.lesson?.step === id);
  if (open !== undefined) await page.waitForEditor();
}

/** Begins a step, guesses the first option, and acts. Resolves when the explanation is due. */
export async function solveStep(
  page: HeldPage,
  source: LessonSource,
  { id, predict, open }: Step,
): Promise<void> {
  const { lesson, proofs } = source;
  if (page.status.lesson?.step !== id) await page.move({ do: 'begin', step: id });
  if (predict !== undefined) {
    const [option = ''] = Object.keys(predict.options);
    await page.move({ do: 'answer', prediction: predict.id, option });
  }
  await page.advance(readingMs);
  if (lesson.kind === 'sandbox') return;
  await page.advanceUntil('the step to begin', (status) => status.lesson?.step === id);
  const actions = closestSolution(source)[id] ?? [];
  for (const action of actions) await perform(page, action);
  await page.advanceUntil(
    'the goals',
    (status) => status.lesson?.steps.find((step) => step.id === id)?.solvedAt !== undefined,
    proofs.waits[id],
  );
  if (predict !== undefined) {
    await page.advanceUntil(
      'the outcome of the guess',
      (status) => status.lesson?.prediction?.outcome !== undefined,
    );
  }
  // Solutions often leave out the task's last commands, which only show the result.
  const commands = taskCommands(source, id);
  const last = commands.findLastIndex((each) => !onlyReads.test(each) || includes(actions, each));
  for (const command of commands.slice(last + 1)) {
    const text = fillNames(page, command);
    if (namesIn(text).length === 0) await runCommand(page, text);
  }
  if (open !== undefined) await page.waitForEditor();
}

const fillNames = (page: HeldPage, text: string): string =>
  withNames(text, page.status.lesson?.names ?? {});

async function perform(page: HeldPage, action: LearnerAction): Promise<void> {
  for (const name of namesIn(actionText(action))) {
    await page.advanceUntil(`{${name}}`, ({ lesson }) => lesson?.names[name] !== undefined);
  }
  const text = fillNames(page, actionText(action));
  if ('command' in action) return runCommand(page, text);
  if ('waitMs' in action) return page.advance(action.waitMs);
  if ('visit' in action) return visit(page, action);
  if ('write' in action) return page.act({ type: 'file', path: action.write, text });
  if ('fault' in action) return page.act({ type: 'fault', fault: parseFault(text) });
  if ('visitors' in action) return page.act({ type: 'visitors', ...action.visitors });
  if ('quiz' in action) return page.move({ do: 'quiz', quiz: action.quiz, answer: action.choice });
  const answer = typeof action.answer === 'string' ? text : { ...action.answer, name: text };
  return page.move({ do: 'tell', goal: action.tell, answer });
}

export async function runCommand(page: HeldPage, command: string): Promise<void> {
  const written = parseTerminalComment(command);
  const { text, afterMs } = parseInterruption(written.text);
  // A command in another terminal keeps running.
  if (written.terminal > 1) {
    await page.act({ type: 'line', terminal: terminalName(written.terminal), text });
    return page.advance(readingMs);
  }
  const { prompts: before = 0 } = page.status;
  await page.act({ type: 'line', terminal, text });
  if (afterMs !== undefined) {
    await page.advance(afterMs);
    if (page.status.prompts === undefined) await page.act({ type: 'interrupt', terminal });
  }
  await page.advanceUntil(`the end of "${text}"`, ({ prompts = 0 }) => prompts > before);
}

async function visit(
  page: HeldPage,
  action: Extract<LearnerAction, { readonly visit: string }>,
): Promise<void> {
  const { isTrusted, submit, fields = {} } = action;
  await load(page, { url: fillNames(page, action.visit), ...(isTrusted && { isTrusted }) });
  if (submit === undefined) return;
  const typed: Record<string, string> = {};
  for (const [name, value] of Object.entries(fields)) {
    typed[name] =
      typeof value === 'string'
        ? fillNames(page, value)
        : ((await page.readFile(value.from)) ?? '').trim();
  }
  const { url = '', content } = page.status.browser?.page ?? {};
  const request = pressButton({ url, body: content?.text ?? '' }, submit, typed);
  if (request === undefined) throw new Error(`${url} has no form with the button "${submit}"`);
  await load(page, request);
}

async function load(page: HeldPage, request: VisitRequest): Promise<void> {
  const before = page.status.browser?.page?.at;
  await page.act({ type: 'visit', ...request });
  await page.advanceUntil(request.url, ({ browser }) => browser?.page?.at !== before);
}
