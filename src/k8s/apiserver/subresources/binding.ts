/**
 * The binding subresource, with which a scheduler assigns a Pod to a node. Follows
 * pkg/registry/core/pod/storage/storage.go (BindingREST).
 */
import { formatTime } from '../../../kernel/calendar.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { required } from '../../../api/field.ts';
import { StatusError, badRequest, conflict, invalidObject } from '../../../api/status.ts';
import type { Pod, PodCondition } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type RequestContext, jsonResponse } from '../request-context.ts';
import { parseBody } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { writeOptions } from '../write-options.ts';
import { updateObject } from '../updating.ts';
import { chainOf } from '../admission/index.ts';
import { podTopologyLabels, withTopologyLabels } from '../admission/pod-topology-labels.ts';

/** Handles a POST to `pods/NAME/binding`, or to `bindings` with the Pod's name in the body. */
export function* createBinding(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.server.registry.named('pods') as Resource;
  const options = writeOptions(context, 'CreateOptions');
  const data = parseBody(context);
  if (!isObject(data)) throw new StatusError(badRequest('not a Binding object'));
  const { namespace } = context.route;
  const name = context.route.name || ((data['metadata'] ?? {}) as { name?: string }).name || '';
  const node = nodeOf(data, name);
  const { annotations, labels } = (data['metadata'] ?? {}) as {
    annotations?: JsonObject;
    labels?: JsonObject;
  };
  yield* updateObject(context, {
    resource,
    key: resource.key(namespace, name),
    name,
    subresource: 'binding',
    options,
    // oxlint-disable-next-line require-yield -- a change is a coroutine
    *change({ object }) {
      const pod = assignNode(context, object as Pod, node);
      if (annotations === undefined && labels === undefined) return { object: pod };
      const { metadata } = pod;
      const merged = {
        ...metadata,
        ...(annotations === undefined
          ? {}
          : { annotations: { ...metadata.annotations, ...annotations } }),
        ...(labels === undefined ? {} : { labels: { ...metadata.labels, ...labels } }),
      };
      return { object: { ...pod, metadata: merged } as Pod };
    },
  });
  return jsonResponse(context, 201, created as unknown as Json);
}

const created = Object.freeze({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Success',
  code: 201,
});

function nodeOf(binding: JsonObject, name: string): string {
  const target = (binding['target'] ?? {}) as { kind?: string; name?: string };
  if (
    target.kind !== undefined &&
    target.kind !== '' &&
    target.kind !== 'Node' &&
    target.kind !== 'Minion'
  ) {
    throw new StatusError(
      invalidObject({ group: '', kind: 'Binding' }, name, [
        {
          type: 'FieldValueNotSupported',
          field: 'target.kind',
          message: `Unsupported value: ${goQuote(target.kind)}: supported values: "Node", "<empty>"`,
        },
      ]),
    );
  }
  if (target.name) return target.name;
  throw new StatusError(
    invalidObject({ group: '', kind: 'Binding' }, name, [required('target.name')]),
  );
}

function assignNode(context: RequestContext, pod: Pod, node: string): Pod {
  const { metadata, spec, status } = pod;
  const refuse = (reason: string): never => {
    throw new StatusError(conflict({ group: '', plural: 'pods/binding' }, metadata.name, reason));
  };
  if (metadata.deletionTimestamp !== undefined) {
    refuse(`pod ${metadata.name} is being deleted, cannot be assigned to a host`);
  }
  if (spec?.nodeName)
    refuse(`pod ${metadata.name} is already assigned to node ${goQuote(spec.nodeName)}`);
  if ((spec?.schedulingGates ?? []).length > 0) {
    refuse(`pod ${metadata.name} has non-empty .spec.schedulingGates`);
  }
  const scheduled = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatTime(context.server.site.clock),
  } as unknown as PodCondition;
  const others = (status?.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
  const { options, release } = context.server;
  const { nominatedNodeName: _, ...cleared } = status ?? {};
  const kept = releaseHas(release, 'bindingClearsNomination') ? cleared : status;
  const bound = {
    ...pod,
    spec: { ...spec, nodeName: node },
    status: { ...kept, conditions: [...others, scheduled] },
  } as Pod;
  return chainOf(options, release).includes(podTopologyLabels)
    ? withTopologyLabels(context.server, bound)
    : bound;
}
