/** Replays a task's session up to its hand-in, with a judge that follows it. */
import type { Descriptions } from '../../api/open-api.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { Task } from '../../lesson/exam/exam.ts';
import { TaskJudge } from '../../lesson/exam/judge.ts';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { World } from '../../world/index.ts';
import { withoutIgnoredHolds } from '../../lesson/ignored-hold.ts';
import { type MigratedSession, migrateSession } from './migrate-session.ts';
import { revisionOf } from '../../lib/corrections.ts';

export interface Beginning {
  readonly at: number;
  readonly edition?: number;
}

export interface ReplayListener {
  /** Is called when the setup has ended. */
  begin(world: World, judge: TaskJudge): void;
  handleEntry?(entry: TraceEntry): void;
}

/** Returns the move with which a task began. In a lesson, other steps come before it. */
export function beginningOf({ lesson }: SessionFile, task: Task): Beginning | undefined {
  const { kind = 'lesson', steps } = task.module.lesson;
  const all = lesson?.moves.flatMap(({ at, move }) => (move.do === 'begin' ? { ...move, at } : []));
  const hasSteps = kind === 'lesson' || kind === 'assignment';
  return hasSteps ? all?.findLast(({ step }) => step === steps[0]?.id) : all?.[0];
}

/** @param listen is called for each replay, since a migration may need several. */
export function replayTask<Listener extends ReplayListener>(
  session: SessionFile,
  task: Task,
  descriptions: () => Descriptions,
  listen: () => Listener,
): MigratedSession<HeadlessEngine & { judge: TaskJudge; listener: Listener }> {
  const { at: begunAt = 0, edition } = beginningOf(session, task) ?? {};
  const marked = withoutIgnoredHolds(session, task.module.lesson);
  const replayed = migrateSession(marked, (history) => {
    const judge = new TaskJudge(task, edition);
    judge.cluster.startRevision = revisionOf(history.book);
    const listener = listen();
    let hasBegun = false;
    const beginOnce = (): void => {
      if (hasBegun) return;
      hasBegun = true;
      judge.begin(begunAt);
      listener.begin(opened.world, judge);
    };
    const opened: HeadlessEngine = new HeadlessEngine({
      ...{ ...history, descriptions },
      sink: (entry) => {
        if (entry.at > begunAt) beginOnce();
        judge.handleEntry(entry);
        listener.handleEntry?.(entry);
      },
    });
    const { watch } = judge.progress;
    opened.world.watch(watch && { ...watch, hasRootUse: true });
    return Object.assign(opened, { judge, listener, beginOnce });
  });
  const { engine, session: played } = replayed;
  engine.advance(Math.max(session.until, begunAt, played.inputs.at(-1)?.at ?? 0, engine.now));
  // Machines without a cluster may have traced nothing since the setup.
  engine.beginOnce();
  return replayed;
}
