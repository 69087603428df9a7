/** Creates objects through the API, and updates those that are there. */
import type { JsonObject } from '../../../lib/json.ts';
import { sleep } from '../../../host/index.ts';
import { type ClientConfig, type Reason, isOk } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { criSocketMark } from '../phases/kubelet-start.ts';
import { collectionOf, markNode, type NodeMark } from '../requests.ts';
import { ask, type Call, messageOf, Refusal } from './call.ts';
import { criSocketOf } from './cri-socket.ts';

const retryMs = 500;

/** Creates all of them, in order. @param because for the story and "why?". */
export function* createAll(
  call: Call,
  config: ClientConfig,
  objects: readonly JsonObject[],
  because: Reason,
): Coroutine {
  for (const object of objects) yield* createOrUpdate(call, config, object, because);
}

function* createOrUpdate(
  call: Call,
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
    const made = yield* ask(call, config, {
      method: 'POST',
      path,
      query,
      headers,
      body: object,
      because,
    });
    if (isOk(made)) return;
    if (made.status === 409) {
      const { name } = object['metadata'] as { readonly name: string };
      const known = { method: 'PUT', path: `${path}/${name}`, query, headers, because } as const;
      const changed = yield* ask(call, config, { ...known, body: object });
      if (isOk(changed) || changed.status === 422) return;
    }
    if (site.now > giveUpAt) throw new Refusal(messageOf(made));
    yield* sleep(retryMs);
  }
}

/** Patches a Node, as soon as its kubelet has registered it. */
export function* patchNode(call: Call, config: ClientConfig, mark: NodeMark): Coroutine {
  const { site } = call.process;
  const giveUpAt = site.now + call.timeoutMs('kubernetesAPICall');
  for (;;) {
    const response = yield* markNode((request) => ask(call, config, request), mark);
    if (isOk(response)) return;
    if (site.now > giveUpAt) throw new Refusal(messageOf(response));
    yield* sleep(retryMs);
  }
}

/** Writes on a Node which runtime it has. */
export const noteCriSocket = (call: Call, config: ClientConfig, node: string): Coroutine =>
  patchNode(call, config, {
    node,
    patch: () => criSocketMark(criSocketOf(call)),
    because: ['kubeadm: which runtime the node has'],
  });
