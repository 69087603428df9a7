/** Creates objects through the API, or updates them if they exist. */
import type { JsonObject } from '../../../lib/json.ts';
import { sleep } from '../../../host/index.ts';
import { type ClientConfig, type Reason, isOk } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { criSocketMark } from '../phases/kubelet-start.ts';
import { collectionOf, markNode, type NodeMark } from '../requests.ts';
import { sendRequest, type KubeadmCall, errorMessageOf, KubeadmError } from './call.ts';
import { criSocketOf } from './cri-socket.ts';

const retryMs = 500;

/**
 * Creates or updates objects in order.
 * @param because the reason shown in narration and in "why?".
 */
export function* createAll(
  call: KubeadmCall,
  config: ClientConfig,
  objects: readonly JsonObject[],
  because: Reason,
): Coroutine {
  for (const object of objects) yield* createOrUpdate(call, config, object, because);
}

function* createOrUpdate(
  call: KubeadmCall,
  config: ClientConfig,
  object: JsonObject,
  because: Reason,
): Coroutine {
  const { site } = call.process;
  const giveUpAt = site.now + call.timeoutMs('kubernetesAPICall');
  const path = collectionOf(object);
  const query = { fieldManager: 'kubeadm' };
  const headers = { 'content-type': 'application/json' };
  for (;;) {
    const made = yield* sendRequest(call, config, {
      method: 'POST',
      path,
      query,
      headers,
      body: object,
      because,
    });
    if (isOk(made)) return;
    // The API server checks a Service's address before its name.
    const isAllocated = made.status === 422 && object['kind'] === 'Service';
    if (made.status === 409 || isAllocated) {
      const { name } = object['metadata'] as { readonly name: string };
      const known = { method: 'PUT', path: `${path}/${name}`, query, headers, because } as const;
      const changed = yield* sendRequest(call, config, { ...known, body: object });
      if (isOk(changed) || changed.status === 422) return;
    }
    if (site.now > giveUpAt) throw new KubeadmError(errorMessageOf(made));
    yield* sleep(retryMs);
  }
}

/** Patches a Node, as soon as its kubelet has registered it. */
export function* patchNode(call: KubeadmCall, config: ClientConfig, mark: NodeMark): Coroutine {
  const { site } = call.process;
  const giveUpAt = site.now + call.timeoutMs('kubernetesAPICall');
  for (;;) {
    const response = yield* markNode((request) => sendRequest(call, config, request), mark);
    if (isOk(response)) return;
    if (site.now > giveUpAt) throw new KubeadmError(errorMessageOf(response));
    yield* sleep(retryMs);
  }
}

/** Annotates a Node with its CRI socket, unless this kubeadm keeps the socket in a file. */
export function* annotateCriSocket(
  call: KubeadmCall,
  config: ClientConfig,
  node: string,
): Coroutine {
  if (call.has('kubeletInstanceConfig')) return;
  yield* patchNode(call, config, {
    node,
    patch: () => criSocketMark(criSocketOf(call)),
    because: ['kubeadm: which runtime the node has'],
  });
}
