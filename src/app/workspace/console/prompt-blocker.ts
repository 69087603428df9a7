/** Why the shell is not at its prompt. */
import { world } from '../../state/world.svelte.ts';

export type PromptBlocker = 'editor' | 'paused' | 'shell' | 'unfinished' | 'running';

// oxlint-disable-next-line no-control-regex
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]/g;

export function promptBlocker(): PromptBlocker {
  if (world.openFiles.length > 0) return 'editor';
  const last = world.transcript.slice(world.transcript.lastIndexOf('\n') + 1);
  if (world.isAtPrompt) return last === '> ' ? 'unfinished' : 'running';
  // The prompt of `ssh` or of `kubectl exec -it`.
  if (/[$#] $/.test(last.replaceAll(ESCAPES, ''))) return 'shell';
  return world.playback.isPlaying ? 'running' : 'paused';
}

/** Takes the action that brings the prompt back. An open editor is closed without saving. */
export async function clearPromptBlocker(): Promise<void> {
  const { terminal, openFiles } = world;
  const found = promptBlocker();
  if (found === 'paused') world.play();
  else if (found === 'shell') await world.act({ type: 'line', terminal, text: 'exit' });
  else if (found !== 'editor') await world.act({ type: 'interrupt', terminal });
  for (const { machine, path } of openFiles) await world.act({ type: 'edited', machine, path });
}
