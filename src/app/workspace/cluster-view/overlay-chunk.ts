/** The setup overlay's chunk, which is loaded when a machine first needs it. */
import { createOverlay } from '../../../scene/overlay/overlay.ts';
import type { MachineView } from '../../../worker/protocol.ts';
import { translated } from '../../locales/i18n.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { OutlineNode } from './outline.ts';
import { type SetupSection, sectionsOf } from './setup-outline.ts';
import { messages as english } from '../../locales/en/setup.ts';

export { figures as layer } from '../../../scene/overlay/layer.ts';

const messages = translated(english, import.meta.glob('../../locales/*/setup.ts', { eager: true }));

/** Returns the overlay in the current language. */
export const overlay = () => createOverlay(messages.current);

/** Returns a machine's sections for the inspector. */
export const sections = (machine: MachineView): SetupSection[] =>
  sectionsOf(machine, [...world.model.machines.values()], messages.current);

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
