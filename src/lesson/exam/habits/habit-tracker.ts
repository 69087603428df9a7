/** Finds a learner's habits in the history of a task. It only reads, so it changes no score. */
import type { Ms, TraceEntry } from '../../../kernel/index.ts';
import type { EndedProgram, PromptRecord } from '../../../trace/records.ts';
import type { TimedInput, World } from '../../../world/index.ts';
import type { Task } from '../exam.ts';
import type { TaskScore } from '../score.ts';
import { CommandLog, type LoggedCommand } from './command-log.ts';
import { EditorLog } from './editor-log.ts';
import type { ExamHabit, HabitKind } from './habit.ts';
import { unrepeatedRefusal } from './refused-commands.ts';

const maxCommandLength = 200;
const changingVerb =
  /^(annotate|apply|autoscale|certificate|(un)?cordon|create|delete|drain|edit|expose|(un)?install|label|patch|replace|restart|rollback|run|scale|set|taint|undo|upgrade)$/;
/** Captures the path of an answer that a redirection, `tee` or an editor writes. */
const answerWrite = /(?:>|\b(?:tee(?: -a)?|vim?|nano) ) *(\/opt\/answers\/[\w.-]+)/;

const changesCluster = ({ args: [program = '', ...words], code }: EndedProgram): boolean =>
  code === 0 &&
  /(^|\/)(k|kubectl|helm)$/.test(program) &&
  words.some((word) => changingVerb.test(word));

function habitOf(is: HabitKind, evidence: LoggedCommand | undefined, points = 0): ExamHabit[] {
  if (evidence === undefined) return [];
  const { user, host, text } = evidence;
  const line = text.length > maxCommandLength ? `${text.slice(0, maxCommandLength)} …` : text;
  return [{ is, command: `${user}@${host}${user === 'root' ? '#' : '$'} ${line}`, points }];
}

export class HabitTracker {
  private readonly task: Task;
  private readonly log: CommandLog;
  private readonly inputs: readonly TimedInput[];
  private readonly editors = new EditorLog();
  /** When a person, and not a component, last changed an object. */
  private changedAt: Ms = -1;
  private onBaseHost: LoggedCommand | undefined;
  private asRoot: LoggedCommand | undefined;
  private isHandedIn = false;

  constructor(task: Task, inputs: readonly TimedInput[]) {
    this.inputs = inputs;
    this.log = new CommandLog(inputs);
    this.task = task;
  }

  /** The world must be watched with `hasRootUse`. */
  handleEntry(entry: TraceEntry): void {
    const { at, record } = entry;
    if (this.isHandedIn) return;
    if (record.type === 'terminal')
      this.log.handleOutput(at, String(record['terminal']), String(record['text']));
    else if (record.type === 'editing') this.editors.handleEntry(entry, this.log);
    else if (record.type === 'prompt') this.handlePrompt(record as unknown as PromptRecord);
    else if (record.type === 'watched-root-use')
      this.asRoot ??= this.log.runningOn(String(record['machine']));
    else if (record.type === 'write' && !String(record['user']).startsWith('system:'))
      this.changedAt = at;
  }

  /** Ignores all later entries, which come from the judge. */
  handIn(): void {
    this.isHandedIn = true;
  }

  /** Returns each habit at most once, with its first command. A task without a host has none. */
  habits(score: TaskScore, world: World): ExamHabit[] {
    const { task, log, editors } = this;
    if (task.host === undefined) return [];
    const lost = task.points - score.points;
    const losses = [
      ...this.misplacedAnswers(score, world, task.host),
      ...habitOf('unsaved', editors.unsaved, lost),
      ...habitOf('refused', unrepeatedRefusal(log, editors.refused), lost),
    ];
    return [
      ...losses.filter(({ points }) => points > 0),
      ...habitOf('root', this.asRoot, score.points),
      ...habitOf('baseHost', this.onBaseHost),
      ...habitOf('ordinaryEditor', editors.savedWithOrdinaryKeys(this.inputs)),
    ];
  }

  /** Only the laptop's own shells trace their prompts. */
  private handlePrompt({ terminal, last }: PromptRecord): void {
    if (!last.programs.some(changesCluster)) return;
    const command = this.log.commands.findLast((each) => each.terminal === terminal);
    if (command && this.changedAt >= command.at) this.onBaseHost ??= command;
  }

  /** Finds answers that were written on another machine, and that the task's host lacks. */
  private misplacedAnswers({ goals }: TaskScore, { machines }: World, host: string): ExamHabit[] {
    const missed = this.task.goals.filter(({ id }) =>
      goals.some((goal) => goal.id === id && !goal.isMet),
    );
    const misplaced = this.log.commands.flatMap((command) => {
      // What is in quotes or after a pipe may run through ssh.
      const local = command.text.replace(/\bssh [^>]*?(['"]|\b(tee|vim?|nano) ).*/, '');
      const path = answerWrite.exec(local)?.[1];
      const isElsewhere = command.host !== host && machines.has(command.host);
      if (path === undefined || !isElsewhere || machines.get(host)?.files.stat(path)) return [];
      return missed.flatMap((goal) =>
        JSON.stringify(goal.test).includes(path) ? { command, goal } : [],
      );
    });
    const lost = [...new Set(misplaced.map(({ goal }) => goal))];
    return habitOf(
      'wrongHost',
      misplaced[0]?.command,
      lost.reduce((sum, { points }) => sum + points, 0),
    );
  }
}
