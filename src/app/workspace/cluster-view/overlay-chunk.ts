/** The setup overlay's chunk, which is loaded when a machine first needs it. */
import { createOverlay } from '../../../scene/overlay/overlay.ts';
import type { MachineView } from '../../../worker/protocol.ts';
import { i18n } from '../../words/index.svelte.ts';
import { setupMessages } from '../../words/setup.en.ts';
import { world } from '../../state/world.svelte.ts';
import type { OutlineNode } from './outline.ts';
import { type SetupSection, sectionsOf } from './setup-outline.ts';

export { figures as layer } from '../../../scene/overlay/layer.ts';

const currentMessages = () => i18n.chinese?.setupMessages ?? setupMessages;

/** Returns the overlay in the current language. */
export const overlay = () => createOverlay(currentMessages());

/** Returns a machine's sections for the inspector. */
export const sections = (machine: MachineView): SetupSection[] =>
  sectionsOf(machine, [...world.model.machines.values()], currentMessages());

/** Returns a machine's nodes for the tree. */
export const branches = (machine: MachineView): OutlineNode[] =>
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
