/**
 * Polls `staticPodURL` for a Pod or a PodList. After an error, the last Pods keep running. Upstream:
 * pkg/kubelet/config/http.go.
 *
 * Simplified (Nodes): For `staticPodURL`, the kubelet follows no redirect and verifies no certificate.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { goQuote } from '../../lib/go/text.ts';
import { isObject } from '../../lib/json.ts';
import { readYaml } from '../client/read-yaml.ts';
import type { NodeContext } from './context.ts';
import { httpGet } from './handlers.ts';
import { jsonAsYaml } from '../../lib/yaml/json-input.ts';
import { readManifest, referenceProblem } from './static-pods.ts';

const periodMs = 20_000;
const timeoutMs = 10_000;
const maxLoggedFailures = 3;

/** Calls `update` after each request, with the Pods if it has succeeded. */
export function* pollManifestUrl(
  kubelet: NodeContext,
  url: string,
  update: (pods: readonly Pod[] | undefined) => void,
): Coroutine {
  let failures = 0;
  for (;;) {
    const pods = yield* fetchPods(kubelet, url);
    failures = typeof pods === 'string' ? failures + 1 : 0;
    update(typeof pods === 'string' ? undefined : pods);
    if (typeof pods === 'string' && failures <= maxLoggedFailures)
      kubelet.log('I', 'http.go:66', `"Failed to read pods from URL" err=${goQuote(pods)}`);
    yield* kubelet.timers.sleep(periodMs, 'read the manifest URL');
  }
}

function* fetchPods(kubelet: NodeContext, url: string): Coroutine<Pod[] | string> {
  const [, scheme, host = '', port, path = ''] =
    /^(https?):\/\/([^/:]+)(?::(\d+))?(.*)$/.exec(url) ?? [];
  if (scheme === undefined) return `Get "${url}": unsupported protocol scheme`;
  const onInternet = kubelet.machine.web(url);
  if (onInternet !== undefined) return decodePods(kubelet, url, onInternet);
  const action = {
    scheme: scheme.toUpperCase(),
    path,
    port: Number(port ?? (scheme === 'https' ? 443 : 80)),
  };
  const { status, body, error } = yield* httpGet(
    kubelet,
    action,
    host,
    action.port,
    timeoutMs,
    'manifest',
  );
  return error ?? (status === 200 ? decodePods(kubelet, url, body) : `${url}: ${status}`);
}

function decodePods({ machine, config }: NodeContext, url: string, text: string): Pod[] | string {
  const pods: Pod[] = [];
  for (const manifest of splitPodList(text)) {
    const pod = readManifest(manifest, machine, config.nodeName, 'http');
    if (typeof pod === 'string')
      return `${url}: couldn't parse as single or multiple pods (${pod})`;
    const problem = referenceProblem(pod, machine, config);
    if (problem !== undefined) return problem;
    pods.push(pod);
  }
  return pods;
}

/** Returns a manifest for each item of a PodList. Any other text is one manifest. */
function splitPodList(text: string): string[] {
  if (text === '') return [];
  try {
    const list: unknown = readYaml(jsonAsYaml(text));
    if (!isObject(list) || list['kind'] !== 'PodList') return [text];
    const items = Array.isArray(list['items']) ? list['items'].filter(isObject) : [];
    return items.map((item) => JSON.stringify({ ...item, kind: 'Pod' }));
  } catch {
    return [text];
  }
}
