/** Chooses the zone of a new disk. */
import type { Node, PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import { zoneLabel } from '../../../host/fleet/fleet.ts';
import { allowsTopology } from '../../../k8s/client/index.ts';
import { bytesOf } from '../../../kernel/bytes.ts';

export type ZoneChoice = { readonly zone: string } | { readonly error: string };

const zoneOf = ({ metadata }: Node): string | undefined => metadata.labels?.[zoneLabel];
const refuse = (why: string): ZoneChoice => ({
  error: `error generating accessibility requirements: ${why}`,
});

/** Returns the zone of the node that the scheduler has chosen for the claim's first Pod. */
export function zoneOfSelectedNode(node: Node, storageClass: StorageClass): ZoneChoice {
  const zone = zoneOf(node);
  if (zone === undefined)
    return refuse(
      `topology labels from selected node map[] does not match topology keys from CSINode [${zoneLabel}]`,
    );
  return allowsTopology(storageClass, node.metadata.labels)
    ? { zone }
    : refuse(
        `selected node '"${node.metadata.name}"' topology 'map[${zoneLabel}:${zone}]' is not in allowed topologies`,
      );
}

/**
 * Returns a zone for a claim that is bound at once, without regard to any Pod. The claim's name
 * decides, and the claims of a StatefulSet get one zone after the other.
 */
export function zoneForImmediateBinding(
  { metadata }: PersistentVolumeClaim,
  { allowedTopologies = [] }: StorageClass,
  nodes: readonly Node[],
): ZoneChoice {
  const rules = allowedTopologies.flatMap(
    ({ matchLabelExpressions = [] }) => matchLabelExpressions,
  );
  const foreign = rules.find(({ key }) => key !== zoneLabel);
  if (foreign)
    return {
      error: `rpc error: code = InvalidArgument desc = unknown topology key ${foreign.key}`,
    };
  const named =
    rules.length > 0
      ? rules.flatMap(({ values }) => values)
      : nodes.flatMap((node) => zoneOf(node) ?? []);
  const zones = [...new Set(named)].sort();
  const [, stem = metadata.name, ordinal = '0'] =
    /^(?:.*-)?([^-]+)-(\d{1,9})$/.exec(metadata.name) ?? [];
  const start = [...bytesOf(stem)].reduce((sum, byte) => sum + byte, 0);
  const zone = zones[(start + Number(ordinal)) % zones.length];
  return zone === undefined ? refuse('no available topology found') : { zone };
}
