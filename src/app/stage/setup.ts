/** All that the page needs of the overlay, in one piece: fetched when a machine first calls for it. */
import { createOverlay } from '../../scene/overlay/overlay.ts';
import type { MachineView } from '../../worker/protocol.ts';
import { words } from '../words/index.svelte.ts';
import { setupWords } from '../words/setup.en.ts';
import { world } from '../state/world.svelte.ts';
import type { Branch } from './outline.ts';
import { type Section, sectionsOf } from './setup-outline.ts';

export { figures as layer } from '../../scene/overlay/layer.ts';

const spoken = () => words.chinese?.setupWords ?? setupWords;

/** In the language of now. */
export const overlay = () => createOverlay(spoken());

/** For the inspector. */
export const sections = (machine: MachineView): Section[] =>
  sectionsOf(machine, [...world.model.machines.values()], spoken());

/** For the tree. */
export const branches = (machine: MachineView): Branch[] =>
  sections(machine).map(({ id, title, items }) => ({
    id: `${id}/${machine.name}`,
    text: title,
    children: items.map(({ key, text, note, quotes = [] }, index) => ({
      id: `${id}/${machine.name}/${index}`,
      ...(key === undefined ? {} : { key }),
      text: [text, note, ...quotes].filter(Boolean).join(', '),
      children: [],
    })),
  }));
