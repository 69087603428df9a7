/** Opens the dialog that makes a figure of the cluster as it is shown. */
import { mount, unmount } from 'svelte';
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { parseTaskName } from '../../../worker/for-lessons.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { notify } from '../../ui/notices.svelte.ts';
import FigureDialog from './FigureDialog.svelte';
import { messages } from './messages.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { askWhichFiles } from '../../state/sharing/shared-files.ts';

export async function openFigureDialog(): Promise<void> {
  await lifecycle.started;
  const { lessonId = '' } = world;
  // A figure has no lesson, and it is the lesson that hides its setup.
  if (parseIncidentId(lessonId) || parseTaskName(lessonId))
    return notify(messages.current.notFromTask, 'bad');
  const whole = await world.director?.export();
  const session = whole && (await askWhichFiles(whole, i18n.current.makeFigure));
  if (session === undefined || document.querySelector('dialog.make-figure') !== null) return;
  // The preview needs the CPU, and the next figure can then start from the same moment.
  const { isPlaying } = world.playback;
  world.pause();
  const onclose = (): void => {
    void unmount(shown);
    if (isPlaying) world.play();
  };
  const shown = mount(FigureDialog, { target: document.body, props: { session, onclose } });
}
