/** A simulated candidate, who works on one task in a new cluster. */
import type { Ms, TraceEntry } from '../../../kernel/index.ts';
import { Player } from '../../../session/player.ts';
import { type SessionFile, sessionHeader } from '../../../session/session-file.ts';
import { defaultEpoch } from '../../../world/definition.ts';
import { type Habit, pauseBefore } from '../../check/gates/habits.ts';
import { leftoverRun, Leftovers, leftoverStartMs } from '../../check/leftovers.ts';
import { setupRun } from '../../progress/progress.ts';
import { setupInputs } from '../../setup-inputs.ts';
import { lineToType, type Task, taskStep } from '../exam.ts';
import { TaskJudge } from '../judge.ts';
import type { TaskAction } from '../read/read-task.ts';
import type { TaskScore } from '../score.ts';
import { bookOfLesson } from '../../lesson-world.ts';
import { finish } from '../../../lib/work.ts';
import { ScriptedUser } from '../../../session/scripted-user.ts';

const setupLimitMs: Ms = 10 * 60_000;
const commandLimitMs: Ms = 10 * 60_000;
const typingMs: Ms = 1_000;
const pollMs: Ms = 100;

export class Candidate {
  /** All output of the setup and of the console. */
  transcript = '';
  readonly player: Player;
  private readonly task: Task;
  readonly judge: TaskJudge;
  private hasSetupFailed = false;
  private readonly user = new ScriptedUser({
    now: () => this.player.world.now,
    enter: (input) => this.player.plan({ at: this.player.world.now + 1, input }),
    advance: (ms) => this.player.advance(ms),
    pollMs,
  });
  private begunAt: Ms = 0;

  constructor(task: Task) {
    this.task = task;
    this.judge = new TaskJudge(task, task.edition);
    const { name, seed } = task.module.lesson.world;
    const book = bookOfLesson(task.module.lesson.world);
    const sink = (entry: TraceEntry): void => this.handleEntry(entry);
    this.player = new Player({ world: name, seed, epoch: defaultEpoch, book, sink });
    this.player.world.watch(this.judge.progress.watch);
  }

  /** The session so far, as the page would save it. */
  get session(): SessionFile {
    const { id, world } = this.task.module.lesson;
    const { book } = this.player.world.plan;
    return {
      ...sessionHeader(world.name),
      ...{ seed: world.seed, epoch: defaultEpoch, until: this.player.world.now },
      ...(book && { book }),
      inputs: [...this.player.inputs],
      lesson: {
        id,
        moves: [
          { at: this.begunAt, move: { do: 'begin', step: taskStep, edition: this.task.edition } },
        ],
      },
    };
  }

  /** Runs the setup. Returns whether it completed. */
  setUp(): boolean {
    const { player, judge } = this;
    for (const input of setupInputs(this.task.module.lesson, player.world.now)) player.plan(input);
    finish(this.user.waitUntil(() => judge.progress.isReady || this.hasSetupFailed, setupLimitMs));
    if (!judge.progress.isReady) return false;
    this.begunAt = player.world.now;
    judge.begin(this.begunAt);
    return true;
  }

  /** Logs in to the task's host. */
  logIn(): void {
    if (this.task.host !== undefined) this.type(`ssh ${this.task.host}`);
  }

  /** Does the actions in order. Returns the first command that does not end, if any. */
  act(actions: readonly TaskAction[], habits: readonly Habit[] = []): string | undefined {
    for (const [index, action] of actions.entries()) {
      if (habits.includes('slowly')) this.pause(pauseBefore(index));
      if ('waitMs' in action) this.player.advance(action.waitMs);
      else if (!this.type(action.command)) return action.command;
    }
    // Only the end state is judged, and at the end the leftovers cannot block a command.
    if (habits.includes('leftovers')) this.leaveObjects(actions);
    return undefined;
  }

  /** Types a command line by line. Returns whether the shell or an editor waits for the next. */
  type(command: string, limitMs = commandLimitMs): boolean {
    const { user } = this;
    this.player.advance(typingMs);
    return command.split('\n').every((line) => {
      finish(user.type(lineToType(line, user.isEditing)));
      // An editor that this line closes is still open now.
      finish(user.wait(pollMs));
      const isWaiting = (): boolean => user.isEditing || user.terminal().isWaiting;
      return finish(user.waitUntil(isWaiting, limitMs - pollMs));
    });
  }

  /** Returns the score that a hand-in would get now. */
  handIn(): TaskScore {
    return this.judge.judge(this.player.world, this.player.inputs);
  }

  private pause(ms: Ms): void {
    this.player.advance(ms);
    this.transcript += `(${ms / 1_000} s later) `;
  }

  private leaveObjects(actions: readonly TaskAction[]): void {
    const { player, task, judge } = this;
    const text = JSON.stringify(task.module.words.en.steps[taskStep]?.task);
    const commands = actions.flatMap((action) => ('command' in action ? action.command : []));
    const input = new Leftovers([text, ...commands].join('\n')).nextInput(judge.cluster);
    if (input === undefined) return;
    this.transcript += '# leftovers\n';
    player.plan({ at: player.world.now + 1, input });
    player.advance(leftoverStartMs);
  }

  private handleEntry(entry: TraceEntry): void {
    const { record } = entry;
    const isSetup = record['run'] === setupRun;
    const isShown = isSetup || record['run'] === leftoverRun;
    if (record.type === 'terminal' || (record.type === 'output' && isShown))
      this.transcript += String(record['text']);
    if (record.type === 'ran' && isSetup) this.hasSetupFailed = record['code'] !== 0;
    this.user.handleEntry(entry);
    this.judge.handleEntry(entry);
  }
}
