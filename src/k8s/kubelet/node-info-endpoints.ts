/**
 * The kubelet's /pods and /configz endpoints. /configz shows only the settings that are simulated.
 * Upstream: pkg/kubelet/server/server.go (getPods), component-base/configz.
 */
import type { Json } from '../../lib/json.ts';
import type { Pod } from '../../api/types.gen.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import type { StatusManager } from './status-manager.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';

/** The kubelet state that these endpoints show. */
export interface NodeInfoContext extends Pick<NodeContext, 'config'> {
  readonly workers: ReadonlyMap<string, { readonly uid: string; readonly pod: Pod }>;
  readonly statuses: Pick<StatusManager, 'get'>;
}

/** Returns the endpoint's response body, or undefined for any other path. */
export function serveNodeInfo(kubelet: NodeInfoContext, path: string): Json | undefined {
  if (path === '/pods' || path === '/pods/') return podList(kubelet);
  return path === '/configz' ? { kubeletconfig: configuration(kubelet) } : undefined;
}

function podList({ workers, statuses }: NodeInfoContext): Json {
  const items = [...workers.values()].map(({ pod, uid }) => ({
    ...pod,
    status: statuses.get(uid) ?? pod.status ?? {},
  }));
  return { kind: 'PodList', apiVersion: 'v1', metadata: {}, items } as unknown as Json;
}

function configuration({ config }: NodeInfoContext): Json {
  return {
    ...(config.staticPodPath === undefined ? {} : { staticPodPath: config.staticPodPath }),
    syncFrequency: formatGoDuration(timing.resyncInterval),
    fileCheckFrequency: formatGoDuration(timing.fileCheckFrequency),
    port: config.port,
    ...(config.readOnlyPort === undefined ? {} : { readOnlyPort: config.readOnlyPort }),
    authentication: { anonymous: { enabled: config.isAnonymousAllowed } },
    authorization: { mode: config.authorizationMode },
    clusterDomain: config.clusterDomain,
    clusterDNS: [...config.clusterDns],
    nodeStatusUpdateFrequency: formatGoDuration(timing.nodeStatusUpdateFrequency),
    nodeStatusReportFrequency: formatGoDuration(timing.nodeStatusReportFrequency),
    nodeLeaseDurationSeconds: 40,
    maxPods: config.maxPods,
    evictionHard: { 'memory.available': `${config.evictionHardMemoryBytes / 2 ** 20}Mi` },
    kind: 'KubeletConfiguration',
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
  };
}
