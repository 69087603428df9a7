/** The chunk for zones and disks, which is loaded when a world has a provider. */
import { composeCloud } from '../../../scene/cloud/compose-cloud.ts';
import { diskTexts } from '../../../scene/cloud/disks.ts';
import type { Frame, Viewport, ViewState } from '../../../scene/frame.ts';
import type { SceneModel } from '../../../scene/model.ts';
import { type MachineView, providerIn } from '../../../worker/protocol.ts';
import { messages as english } from '../../locales/en/cloud-view.ts';
import { translated } from '../../locales/i18n.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { OutlineNode } from './outline.ts';

export { cloudLayer as layer } from '../../../scene/cloud/layer.ts';

const messages = translated(
  english,
  import.meta.glob('../../locales/*/cloud-view.ts', { eager: true }),
);

export const compose = (model: SceneModel, viewport: Viewport, viewState: ViewState): Frame =>
  composeCloud(model, viewport, viewState, messages.current);

/** Returns a machine's further nodes for the tree. The provider's has all that is on no machine. */
export function branches({ name, provider, pool }: MachineView): OutlineNode[] {
  const words = messages.current;
  const leaf = (id: string, parts: readonly string[], key?: string): OutlineNode => ({
    ...{ id, text: parts.join(', '), children: [] },
    ...(key !== undefined && { key }),
  });
  const disks = providerIn(world.model.machines)?.disks ?? [];
  const phase = pool && pool.phase !== 'Running' ? [words.phases[pool.phase]] : [];
  return [
    ...(provider ? [leaf('provider', words.provider.slice(0, 1))] : []),
    ...(pool ? [leaf(`pool/${name}`, [words.revision(pool.revision), ...phase])] : []),
    ...(provider?.coming ?? []).map((each) =>
      leaf(`coming/${each.name}`, [each.name, each.zone, words.phases.Creating]),
    ),
    ...disks
      .filter(({ machine }) => (machine === undefined ? provider : machine === name))
      .map((disk) =>
        leaf(`disk/${disk.id}`, [...diskTexts(disk, words).slice(0, 1), disk.zone], disk.volume),
      ),
  ];
}
