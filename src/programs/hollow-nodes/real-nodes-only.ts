/** Keeps the cluster's own add-ons off the hollow nodes, where their programs would not run. */
import { mergePatch } from '../../api/patch/index.ts';
import { hollowNodeKey } from '../../host/fleet/fleet.ts';
import type { JsonObject } from '../../lib/json.ts';

const matchExpressions = [{ key: hollowNodeKey, operator: 'NotIn', values: ['true'] }];
const nodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
};

/** Gives a DaemonSet or a Deployment a node affinity for real nodes. Returns other objects as they are. */
export const onRealNodesOnly = (object: JsonObject): JsonObject =>
  object['kind'] === 'DaemonSet' || object['kind'] === 'Deployment'
    ? (mergePatch(object, {
        spec: { template: { spec: { affinity: { nodeAffinity } } } },
      }) as JsonObject)
    : object;
