/** Starts a page that `kubarium classroom` serves: a learner's, the board, or a learner's copy. */
import { mount } from 'svelte';
import { isBoard, isGuest } from '../../state/page-mode.ts';

export default async function startClassroom(target: HTMLElement): Promise<void> {
  if (isBoard()) {
    const id = new URLSearchParams(location.search).get('board');
    void import('../../ui/fonts.css');
    if (id) mount((await import('./Copy.svelte')).default, { target, props: { id } });
    else mount((await import('./Board.svelte')).default, { target });
  } else if (!isGuest()) mount((await import('./Join.svelte')).default, { target });
}
