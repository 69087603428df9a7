/** Wraps a director: prefetches the chunks that a call needs, and repeats a call that lacked one. */
import type { SessionDirector } from '../director.ts';
import { remoteDirector } from '../director-calls.ts';
import type { Director, Input, OpenRequest } from '../protocol.ts';
import { chunkLoad } from './chunk-failure.ts';

/** These calls can be repeated. The director itself completes the others after a failed load. */
const repeatable: readonly (keyof Director)[] = [
  'open',
  'inspect',
  'stuck',
  'complete',
  'refusedIn',
  'files',
  'readFile',
  'schema',
  'diff',
  'preview',
  'export',
];

export function withChunkLoading(
  director: SessionDirector,
  prefetch: (text: string) => Promise<void>,
): Director {
  let beforeOpening: Promise<void> | undefined;
  const calls = remoteDirector(async (call, args) => {
    const run = (): Promise<unknown> => Reflect.apply(director[call], director, args);
    if (call === 'open') {
      await (beforeOpening = prefetch(commandsIn(args[0] as OpenRequest)));
      beforeOpening = undefined;
    }
    if (call === 'act') void prefetch(commandIn(args[0] as Input));
    // What is typed or saved while a session opens belongs to that session, not to the one before.
    if (beforeOpening && (call === 'act' || call === 'export')) await beforeOpening;
    if (!repeatable.includes(call)) return run();
    try {
      const result = await run();
      if (!chunkLoad.hasFailed) return result;
    } catch (error) {
      // A shard's error arrives as a copy, of which only the name is kept.
      if ((error as Error).name === 'ChunkLoadError') chunkLoad.hasFailed = true;
      if (!chunkLoad.hasFailed) throw error;
    }
    await director.recover();
    return run();
  });
  return { ...calls, subscribe: (listener, crashed) => director.subscribe(listener, crashed) };
}

const commandIn = (input: Input): string =>
  input.type === 'line' ? input.text : input.type === 'script' ? input.script : '';

/** Returns the commands that run before a session or a lesson is shown, and `lesson` for a lesson. */
function commandsIn({ session, lesson }: OpenRequest): string {
  const setups = [lesson?.setup, lesson?.steps[0]?.setup];
  const apply = setups.some((setup) => setup?.apply.length) && 'kubectl apply';
  // The session is not validated yet, so any part of it may be malformed.
  return JSON.stringify([
    session?.inputs,
    lesson && 'lesson',
    apply,
    setups.map((setup) => setup?.run),
  ]);
}
