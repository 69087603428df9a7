/** kube-proxy's warnings about its mode. Upstream: cmd/kube-proxy/app/server_linux.go. */
import type { ApiObject } from '../../api/object.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { type ApiClient, EventRecorder, klog, releaseOf } from '../client/index.ts';
import type { ProxyConfig } from './config.ts';

function warningOf(mode: string, release: string): string | undefined {
  const announces = releaseHas(release, 'proxyAnnouncesModeChanges');
  if (mode === '' && announces) {
    return (
      "No kube-proxy mode specified: defaulting to 'iptables'. From Kubernetes 1.40, the default is " +
      "'nftables'. To keep this mode, set 'mode: iptables' or pass '--proxy-mode iptables'."
    );
  }
  if (mode !== 'ipvs' || !releaseHas(release, 'proxyDeprecatesIpvs')) return undefined;
  return announces
    ? 'The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 ' +
        "and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead."
    : "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead.";
}

/** Logs the warning about a missing or deprecated mode, and records it as an Event of the Node. */
export function warnOfMode(client: ApiClient, { mode, nodeName }: ProxyConfig): void {
  const message = warningOf(mode, releaseOf(client.process));
  if (message === undefined) return;
  klog(client.process, 'E', 'server_linux.go:140', `"${message}"`);
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: nodeName, uid: nodeName } };
  new EventRecorder(client, { component: 'kube-proxy', instance: nodeName }).record(
    node as ApiObject,
    {
      type: 'Warning',
      reason: mode === '' ? 'KubeProxyDefaultMode' : 'IPVSDeprecation',
      action: 'StartKubeProxy',
      message,
    },
  );
}
