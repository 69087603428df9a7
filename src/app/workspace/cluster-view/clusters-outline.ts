/** The text outline of a world with several clusters: the laptop, then a branch for each cluster. */
import { shareText } from '../../../scene/clusters/member-links.ts';
import type { ClustersMessages } from '../../../scene/clusters/messages.ts';
import { splitByCluster } from '../../../scene/clusters/split.ts';
import { machineKey } from '../../../scene/frame.ts';
import type { SceneModel } from '../../../scene/model.ts';
import type { OutlineNode } from './outline.ts';

/** @param outlineOf builds the outline of one cluster's model. */
export function clustersOutline(
  model: SceneModel,
  outlineOf: (model: SceneModel) => OutlineNode[],
  messages: ClustersMessages,
): OutlineNode[] {
  const others = [...model.machines.values()].filter(({ cluster }) => cluster === undefined);
  const current = others.find(({ context }) => context !== undefined)?.context?.cluster;
  /** Adds a binding's clusters to its text. */
  const withTargets = (node: OutlineNode): OutlineNode => {
    const targets = (model.cards.get(node.id)?.targets ?? []).map((target) =>
      `${target.cluster} ${shareText(target, messages)}`.trim(),
    );
    return { ...node, text: [node.text, ...targets].join(', ') };
  };
  return [
    ...others.map(({ name, role, ip }) => {
      const key = machineKey(name);
      return { id: key, key, text: [name, role, ip].join(', '), children: [] };
    }),
    ...splitByCluster(model).map(({ name, model: own }) => ({
      id: `cluster/${name}`,
      text: `${messages.cluster} ${name}${name === current ? `, ${messages.currentContext('')}` : ''}`,
      children: outlineOf(own).map((section) => ({
        ...section,
        id: `${section.id}/${name}`,
        children: section.children.map(withTargets),
      })),
    })),
  ];
}
