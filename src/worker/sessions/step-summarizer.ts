/** Follows the replay of a handed-in session, and records the learner's mistakes in each step. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { allStepsOf } from '../../lesson/results/editions.ts';
import type { Lesson, Quiz } from '../../lesson/lesson.ts';
import type { Progress } from '../../lesson/progress/progress.ts';
import { QuizProgress } from '../../lesson/progress/quiz-progress.ts';
import type { StepProgress } from '../../lesson/progress/step-progress.ts';
import { commandErrorOf } from '../../lesson/struggle/command-errors.ts';
import type { StepMistake, StepSummary } from '../../lesson/struggle/step-summary.ts';
import type { ScreenRecord } from '../../host/terminals/screen-report.ts';
import { withoutSimplifications } from '../../lib/notes/format.ts';
import { ownMoves, restoreOf } from '../../session/own-work.ts';
import type { LessonMove, SessionFile } from '../../session/session-file.ts';
import { recordOf } from '../../trace/records.ts';
import { errorLine } from '../../views/command-help/last-command.ts';
import { isMistake } from '../../views/help/mistake-messages.ts';
import type { InlineEngine } from '../engine.ts';

const maxCommands = 20;
const maxLineLength = 200;
const maxOutputLength = 4_000;
/** A goal that is met this soon after a command has ended is met by that command. */
const effectMs: Ms = 1_000;

interface Line {
  readonly text: string;
  readonly at: Ms;
  readonly step: StepProgress;
  readonly wasGuessOpen: boolean;
  output: string;
}

interface Failure {
  readonly line: Line;
  readonly endedAt: Ms;
  /** Set if it met a goal, or was the action of a prediction: then the task wanted it to fail. */
  isIntended: boolean;
}

export class StepSummarizer {
  private readonly progress: Progress | undefined;
  /** The line that is running, by terminal. */
  private readonly running = new Map<string, Line>();
  private readonly failures: Failure[] = [];
  /** When each goal was first missed because of a setting that the learner made. */
  private readonly settings = new Map<StepProgress, Map<string, Ms>>();

  constructor(engine: InlineEngine) {
    this.progress = engine.lesson;
    const { sink } = engine;
    engine.sink = (entry) => {
      sink(entry);
      this.handleEntry(entry);
    };
  }

  private handleEntry(entry: TraceEntry): void {
    const { at, record: fields } = entry;
    const record = recordOf(entry);
    if (record?.type === 'input') this.startLine(at, record.on.terminal, record.what);
    else if (record?.type === 'prompt' && record.isAtPrompt)
      this.endLine(at, record.terminal, record.last.status);
    else if (fields.type === 'screen') {
      const { terminal, event } = fields as ScreenRecord;
      if (event.is === 'remote-line') this.startLine(at, terminal, event.text);
      else if (event.is === 'remote-prompt') this.endLine(at, terminal, undefined);
    } else if (fields.type === 'terminal') {
      const line = this.running.get(String(fields['terminal']));
      const { isEcho = false } = (fields['source'] ?? {}) as { readonly isEcho?: boolean };
      if (line && !isEcho)
        line.output = (line.output + String(fields['text'])).slice(-maxOutputLength);
    }
    const last = this.failures.at(-1);
    if (last && at <= last.endedAt + effectMs) {
      const { step, wasGuessOpen, at: typedAt } = last.line;
      last.isIntended ||= step.advancedAt >= typedAt || (wasGuessOpen && !step.isOpen);
    }
  }

  private startLine(at: Ms, terminal: string, text: string): void {
    const step = this.progress?.currentStep;
    this.running.delete(terminal);
    if (step === undefined || step.isShown || step.isGivenUp) return;
    // The line that solves a step is recorded after the step has seen it.
    if ((step.solvedAt ?? Infinity) > at)
      this.running.set(terminal, { text, at, step, wasGuessOpen: step.isOpen, output: '' });
  }

  /** @param status is not known in an inner shell. */
  private endLine(at: Ms, terminal: string, status: number | undefined): void {
    const line = this.running.get(terminal);
    if (line === undefined) return;
    this.running.delete(terminal);
    const { output, step } = line;
    // An exit status alone is often an answer, as from `kubectl auth can-i` or `ssh HOST reboot`.
    const hasFailed =
      status !== 0 &&
      status !== 130 &&
      !/systemctl status|journalctl/.test(line.text) &&
      (errorLine.test(output) || (status !== undefined && commandErrorOf(output) !== 'other'));
    if (hasFailed) this.failures.push({ line, endedAt: at, isIntended: false });
    else if (step.solvedAt === undefined) this.noteWrongSettings(at, step);
  }

  private noteWrongSettings(at: Ms, step: StepProgress): void {
    const times = this.settings.get(step) ?? new Map<string, Ms>();
    this.settings.set(step, times);
    for (const { id, isMet, why } of step.goals) {
      if (!isMet && why?.is === 'untrue' && !times.has(id) && isMistake(step.findingOf(id)))
        times.set(id, at);
    }
  }

  /** Returns a summary for each step that the learner began. The replay must have ended. */
  summaries(session: SessionFile, lesson: Lesson): StepSummary[] {
    const moves = session.lesson?.moves ?? [];
    const ownFrom = restoreOf(moves)?.at ?? 0;
    const times = new Map(moves.map(({ at, move }) => [move, at]));
    const own = ownMoves(session).map((move) => ({ move, at: times.get(move) }));
    const begun = new Set(own.flatMap(({ move }) => (move.do === 'begin' ? move.step : [])));
    const played = this.progress?.begunSteps ?? [];
    return allStepsOf(lesson).flatMap(({ id, predict, quiz, questions = [] }): StepSummary[] => {
      const step = played.find((each) => each.step.id === id);
      if (!begun.has(id)) return [];
      const isOwn = step !== undefined && step.begunAt >= ownFrom && !step.isShown;
      const { answer: option, outcome } = step?.prediction ?? {};
      const guesses = own.filter(
        ({ move }) => move.do === 'answer' && move.prediction === predict?.id,
      );
      const guess = guesses.findLast(
        ({ move }) =>
          move.do === 'answer' &&
          Object.hasOwn(predict?.options ?? {}, move.option) &&
          move.option === (option ?? move.option),
      );
      const edition = step ? step.step.earlierGoals.indexOf(step.step.goals) + 1 : 0;
      const mistakes = [
        ...(quiz ? [quiz] : questions).flatMap((each) => wrongAnswers(each, own)),
        ...(isOwn ? this.mistakesIn(step, own) : []),
      ];
      return [
        {
          step: id,
          ...(isOwn && { begunAt: step.begunAt }),
          ...(isOwn && step.solvedAt !== undefined && { solvedAt: step.solvedAt }),
          ...(edition > 0 && { earlierEdition: edition }),
          ...(guess?.move.do === 'answer' && {
            guess: { option: guess.move.option, ...(outcome && { outcome }), ...timeOf(guess) },
          }),
          mistakes,
        },
      ];
    });
  }

  private mistakesIn(step: StepProgress, moves: readonly OwnMove[]): StepMistake[] {
    const commands = new Map<string, StepMistake>();
    for (const { line, endedAt, isIntended } of this.failures) {
      if (line.step !== step || isIntended || commands.size === maxCommands) continue;
      const text = line.text.trim().slice(0, maxLineLength);
      const error = commandErrorOf(withoutSimplifications(line.output));
      const key = `${error} ${text}`;
      if (!commands.has(key)) commands.set(key, { is: 'command', error, line: text, at: endedAt });
    }
    return [
      ...step.automaticHints.appeared.map(({ id, at }): StepMistake => ({
        is: 'hint',
        hint: id,
        at,
      })),
      ...step.goals.flatMap(({ id: goal, isMet, brokenAt }): StepMistake[] => {
        const [first, ...later] = moves.filter(
          ({ move, at = 0 }) =>
            move.do === 'tell' &&
            move.goal === goal &&
            at >= step.begunAt &&
            at <= (step.solvedAt ?? Infinity),
        );
        const wrongAt = this.settings.get(step)?.get(goal);
        if (first && (later.length > 0 || !isMet))
          return [{ is: 'answer', goal, ...timeOf(first) }];
        if (brokenAt !== undefined) return [{ is: 'lost', goal, at: brokenAt }];
        return wrongAt === undefined ? [] : [{ is: 'setting', goal, at: wrongAt }];
      }),
      ...commands.values(),
    ];
  }
}

/** A move on an earlier cluster has no time. */
interface OwnMove {
  readonly move: LessonMove;
  readonly at: Ms | undefined;
}

const timeOf = ({ at }: OwnMove): { at?: Ms } => (at === undefined ? {} : { at });

/** Returns the learner's first answer to a question, if it is wrong. Later ones follow the feedback. */
function wrongAnswers(quiz: Quiz, moves: readonly OwnMove[]): StepMistake[] {
  const progress = new QuizProgress(quiz);
  for (const own of moves) {
    if (own.move.do !== 'quiz' || own.move.quiz !== quiz.id) continue;
    progress.submit(own.move.answer);
    const { answer, isRight } = progress.view;
    if (answer === undefined) continue;
    const given = quiz.type === 'multi' ? quiz.options.filter((id) => answer.includes(id)) : answer;
    return isRight ? [] : [{ is: 'quiz', quiz: quiz.id, answer: given, ...timeOf(own) }];
  }
  return [];
}
