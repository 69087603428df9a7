/** Starts a page that `kubarium classroom` serves: a learner's, the board, or a learner's copy. */
import { mount } from 'svelte';
import { can } from '../../route/capabilities.ts';
import { pageOptions } from '../../route/page-options.ts';

export default async function startClassroom(target: HTMLElement): Promise<void> {
  if (pageOptions.kind === 'board') {
    const id = pageOptions.board;
    void import('../../ui/fonts.css');
    if (id) mount((await import('./Copy.svelte')).default, { target, props: { id } });
    else mount((await import('./Board.svelte')).default, { target });
  } else if (can.joinClass) mount((await import('./ClassDialog.svelte')).default, { target });
}
