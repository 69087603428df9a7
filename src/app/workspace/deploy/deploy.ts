/** Runs the commands of an offer in the console, in this session or in a new one in the world `cloud`. */
import type { Deployable } from '../../../lib/deployables/deployable.ts';
import type { Fit } from '../../../lib/deployables/fit.ts';
import { type HomeFile, ImportError, topNameOf } from '../../../lib/file-import.ts';
import { latestRelease } from '../../../lib/kubernetes/releases.ts';
import { releaseOfWorld, worldAt } from '../../../lib/kubernetes/world-name.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
import { openFresh } from '../../state/sessions/sandbox-sessions.ts';
import { staysOpen } from '../../state/sessions/switch-session.ts';
import { world } from '../../state/world.svelte.ts';
import { notify, showNotice } from '../../ui/notices.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import { openApplicationTest, testDialog } from '../experiments/test-dialog.svelte.ts';
import { inputFor } from '../home-files/files-input.ts';
import { homeFileMessages } from '../home-files/messages.ts';
import { panes } from '../layout/panes.svelte.ts';
import { deployMessages } from './messages.ts';

/** A hand-written file goes along to a new session up to this length. */
const MAX_OTHER_FILE = 200_000;

export const commandsOf = ({ commands }: Deployable, fit: Fit): string[] => [
  ...fit.commands,
  ...commands,
];

/** @param note goes before the message about the next step. */
export async function deploy(deployable: Deployable, fit: Fit, note = ''): Promise<void> {
  const { requestId } = lifecycle.session;
  panes.choose('application');
  panes.showOutput();
  let status: number | undefined;
  const line = ['standin --auto', ...commandsOf(deployable, fit)].join(' && ');
  const running = shell.run(line);
  const stop = shell.active.feed.subscribe((text) => {
    if (text.isAtPrompt) status = text.status;
  });
  const output = await running.finally(stop);
  // After a failure, the message below the console helps.
  const hasFailed = output === undefined || status !== undefined;
  if (hasFailed || requestId !== lifecycle.session.requestId || deployable.workloads === 0) return;
  const words = deployMessages.current;
  const test = { text: words.test, run: openApplicationTest };
  showNotice({
    text: note + words.deployed,
    kind: 'good',
    closesOnInput: true,
    ...(testDialog.isAvailable && { action: test }),
  });
}

/** Starts a session in `cloud` with the user's files as they are now. The open session stays stored. */
export async function deployInCloud(
  deployable: Deployable,
  fit: Fit,
  places: readonly string[],
): Promise<void> {
  const isOwn = ({ path, text }: HomeFile): boolean =>
    places.includes(topNameOf(path)) || (!path.startsWith('.') && text.length <= MAX_OTHER_FILE);
  const left = lifecycle.session;
  notify(deployMessages.current.startingCloud, 'good');
  const files = ((await world.director?.homeFiles()) ?? []).filter(isOwn);
  const release = releaseOfWorld(world.playback.world ?? '') ?? latestRelease;
  if (lifecycle.session.requestId !== left.requestId) return;
  const drafts = openDrafts.current.all;
  if (!(await openFresh(worldAt('cloud', release)))) return;
  const opened = lifecycle.session;
  if (!(await staysOpen(opened)) || !world.playback.world?.startsWith('cloud')) return;
  try {
    const input = await inputFor(files);
    if (!(await staysOpen(opened))) return;
    await world.act(input);
    await openDrafts.add(drafts);
  } catch (problem) {
    if (!(problem instanceof ImportError)) throw problem;
    return notify(homeFileMessages.current.refused(problem.problem), 'bad');
  }
  await deploy(deployable, fit, deployMessages.current.previousKept);
}
