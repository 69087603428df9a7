/** Why the shell is not at its prompt. */
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';

export type PromptBlocker = 'editor' | 'paused' | 'shell' | 'unfinished' | 'running';

// oxlint-disable-next-line no-control-regex
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]/g;

/** The state of a terminal. `world` has that of terminal 1. */
type Feed = Pick<typeof world, 'terminal' | 'transcript' | 'isAtPrompt'>;

const isOtherShell = ({ terminal }: Feed): boolean =>
  world.feeds.some((feed) => feed.terminal === terminal && feed.place.isOtherShell);

const filesOf = (feed: Feed): typeof world.openFiles =>
  world.openFiles.filter(({ terminal = feed.terminal }) => terminal === feed.terminal);

export function promptBlocker(feed: Feed = world): PromptBlocker {
  if (filesOf(feed).length > 0) return 'editor';
  const last = feed.transcript.slice(feed.transcript.lastIndexOf('\n') + 1);
  if (feed.isAtPrompt && last === '> ') return 'unfinished';
  if (feed.isAtPrompt) return isOtherShell(feed) ? 'shell' : 'running';
  // The prompt of `ssh` or of `kubectl exec -it`.
  if (/[$#] $/.test(last.replaceAll(ESCAPES, ''))) return 'shell';
  return world.playback.isPlaying || lifecycle.isResuming ? 'running' : 'paused';
}

/** Takes the action that brings the prompt back. An open editor is closed without saving. */
export async function clearPromptBlocker(feed: Feed = world): Promise<void> {
  const { terminal } = feed;
  const found = promptBlocker(feed);
  const openFiles = filesOf(feed);
  if (found === 'paused') world.play();
  else if (found === 'shell') await world.act({ type: 'line', terminal, text: 'exit' });
  else if (found !== 'editor') await world.act({ type: 'interrupt', terminal });
  for (const { machine, path, pid } of openFiles)
    await world.act({ type: 'edited', machine, path, pid });
}
