/**
 * A tab for interleaved-tabs.spec.ts: the page's real stores and its sender, without the simulation.
 * Each command solves one step.
 */
import { progress } from '../../src/app/learning/progress/progress.svelte.ts';
import { SessionKeeper } from '../../src/app/session/session-keeper.ts';
import { isBestKey } from '../../src/app/session/session-keys.ts';
import {
  type SessionSlot,
  slotForImport,
  slotOfLesson,
} from '../../src/app/session/session-slots.ts';
import { loadSessions, solvedCount } from '../../src/app/session/store.ts';
import { request } from '../../src/app/teaching/classroom/request.ts';
import { Sender } from '../../src/app/teaching/classroom/sender.ts';
import type { SessionFile } from '../../src/worker/protocol.ts';

const keeper = new SessionKeeper();
let lesson = 'red';
let commands: string[] = [];

const commandsOf = (session: SessionFile | undefined): string[] =>
  session?.inputs.flatMap(({ input }) => (input.type === 'line' ? input.text : [])) ?? [];

const currentSession = (): SessionFile => ({
  ...{ format: 'kubarium-session', version: 1, world: 'one-node', seed: 1, epoch: 0 },
  inputs: commands.map((text, at) => ({ at, input: { type: 'line', terminal: 'console', text } })),
  until: commands.length,
  lesson: { id: lesson, moves: [] },
});

const save = (): Promise<void> =>
  keeper.save({ session: currentSession(), reached: commands.map((_, at) => `step-${at + 1}`) });

function show(slot: SessionSlot, id = 'red'): void {
  keeper.use(slot);
  keeper.remember();
  [lesson, commands] = [id, commandsOf(slot.stored?.session)];
}

const sender = new Sender({
  request: (method, path, body) => request(method, path, 'token', body),
  storedFiles: async () =>
    [...(await loadSessions())]
      .filter(([key]) => isBestKey(key))
      .map(([, stored]) => ({
        kind: 'best',
        key: stored.session.lesson?.id ?? '',
        progress: solvedCount(stored),
        text: () => JSON.stringify(stored.session),
      })),
  onSettled: () => undefined,
});

const tab = {
  save,
  async resume(): Promise<void> {
    const slot = (await keeper.find())?.slot ?? (await slotOfLesson(lesson));
    show(slot, slot.stored?.session.lesson?.id);
    await save();
  },
  async open(id: string): Promise<void> {
    show(await slotOfLesson(id), id);
    await save();
  },
  /** Returns the lesson, and the number of steps that its session has now solved. */
  async solve(command: string): Promise<[string, number]> {
    commands.push(command);
    progress.markSolved(lesson, `step-${commands.length}`);
    await save();
    return [lesson, commands.length];
  },
  /** Undoes the commands from an index on, and returns them. From 0, that is a restart. */
  async takeBack(from: number): Promise<string[]> {
    const removed = commands.splice(from);
    await save();
    return removed;
  },
  /** Opens a classmate's better session, and returns to the learner's own. */
  async visitLink(): Promise<void> {
    commands = Array.from({ length: 99 }, () => 'of a classmate');
    keeper.use(await slotForImport(currentSession()));
    await save();
    await tab.open(lesson);
  },
  async send(): Promise<void> {
    sender.requestComparison();
    await sender.send();
  },
  async stored(id: string): Promise<{ steps: number; best: number; commands: string[] }> {
    const all = [...(await loadSessions(`lesson/${id}`))];
    return {
      steps: progress.stepsOf(id).length,
      best: commandsOf(all.find(([key]) => isBestKey(key))?.[1].session).length,
      commands: all.flatMap(([key, { session }]) => (isBestKey(key) ? [] : commandsOf(session))),
    };
  },
};

export type StorageTab = typeof tab;
Object.assign(globalThis, { tab });
