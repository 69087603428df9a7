/** The chunk for hollow nodes, which is loaded when a world has some. */
import { censusOf } from '../../../scene/fleet/census.ts';
import { composeFleet } from '../../../scene/fleet/compose-fleet.ts';
import type { Frame, Viewport, ViewState } from '../../../scene/frame.ts';
import type { SceneModel } from '../../../scene/model.ts';
import { selection } from '../../state/selection.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { fleetMessages } from './fleet-messages.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { fleetOutline, nodeText } from './fleet-outline.ts';
import type { OutlineNode } from './outline.ts';

export { fleetLayer as layer } from '../../../scene/fleet/layer.ts';

export const compose = (model: SceneModel, viewport: Viewport, viewState: ViewState): Frame =>
  composeFleet(model, viewport, viewState, fleetMessages.current);

/** Returns the zones' nodes for the tree. */
export const outline = (): OutlineNode[] =>
  fleetOutline(censusOf(world.model), selection.expanded, fleetMessages.current);

/** Returns a hollow node's tooltip, or undefined for any other key. */
export function hintFor(key: string): { text: string; meaning: string } | undefined {
  const node = censusOf(world.model).nodes.get(key.replace('machine/', ''));
  const messages = fleetMessages.current;
  return node && { text: nodeText(node, messages), meaning: i18n.meaning('hollow-node') };
}
