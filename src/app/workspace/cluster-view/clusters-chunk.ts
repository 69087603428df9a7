/** The chunk for a world with several clusters, which is loaded when such a world opens. */
import { composeClusters } from '../../../scene/clusters/compose-clusters.ts';
import type { Frame, Viewport, ViewState } from '../../../scene/frame.ts';
import type { SceneModel } from '../../../scene/model.ts';
import { clustersMessages } from './clusters-messages.ts';
import { clustersOutline } from './clusters-outline.ts';

export { clustersLayer as layer } from '../../../scene/clusters/layer.ts';

export const compose = (model: SceneModel, viewport: Viewport, viewState: ViewState): Frame =>
  composeClusters(model, viewport, viewState, clustersMessages.current);

/** Returns the nodes of the tree. */
export const outline = (
  model: SceneModel,
  outlineOf: Parameters<typeof clustersOutline>[1],
): ReturnType<typeof clustersOutline> =>
  clustersOutline(model, outlineOf, clustersMessages.current);
