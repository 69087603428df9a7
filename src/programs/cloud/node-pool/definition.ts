/** The CustomResourceDefinition of NodePool, and the pool that the world starts with. */
import {
  maxNodesInPool,
  maxNodesInZone,
  type NodePoolSpec,
  nodePools,
  poolName,
  poolZones,
} from '../../../api/node-pool.ts';
import type { JsonObject } from '../../../lib/json.ts';

const text = (description: string): JsonObject => ({ type: 'string', description });
const integer = (description: string, more: JsonObject = {}): JsonObject => ({
  type: 'integer',
  description,
  ...more,
});
const duration = (description: string): JsonObject => ({
  ...text(`${description} The default is 10m.`),
  pattern: '^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$',
});
const rule = (expression: string, message: string): JsonObject => ({
  'x-kubernetes-validations': [{ rule: expression, message }],
});

const sizes: JsonObject = {
  type: 'object',
  description: `The wanted number of nodes in each zone, at most ${maxNodesInZone}. To shrink a zone, the provider drains a node and deletes its machine.`,
  required: poolZones,
  properties: Object.fromEntries(
    poolZones.map((zone) => [
      zone,
      integer(`The wanted number of nodes in ${zone}.`, { minimum: 0, maximum: maxNodesInZone }),
    ]),
  ),
};

const autoscaling: JsonObject = {
  type: 'object',
  description: 'The settings of the cluster autoscaler. Its limits count the nodes of all zones.',
  required: ['enabled', 'min', 'max'],
  properties: {
    enabled: { type: 'boolean', description: 'Whether the cluster autoscaler changes the sizes.' },
    min: integer('The autoscaler removes no node from a pool of this size.', { minimum: 0 }),
    max: integer('The autoscaler adds no node to a pool of this size.', {
      minimum: 1,
      maximum: maxNodesInPool,
    }),
    scaleDownUnneededTime: duration('How long a node must be unneeded before it is removed.'),
    scaleDownDelayAfterAdd: duration('How long no node is removed after one was added.'),
  },
  ...rule('self.min <= self.max', 'min must not be greater than max'),
};

const spec: JsonObject = {
  type: 'object',
  description: 'The nodes that the pool should have.',
  required: ['sizes', 'autoscaling', 'revision'],
  properties: {
    sizes,
    autoscaling,
    revision: integer(
      'Raise this number to replace every node, as an upgrade does. For one node at a time, the provider adds a node in the same zone, drains the old one and deletes it.',
      { minimum: 1, maximum: 1_000_000, ...rule('self >= oldSelf', 'cannot be lowered') },
    ),
    remove: {
      type: 'array',
      description:
        'The nodes to remove first. It counts only in the same write that lowers the size of their zone, and the provider then clears it.',
      maxItems: maxNodesInPool,
      items: { type: 'string' },
    },
  },
};

const machine: JsonObject = {
  type: 'object',
  properties: {
    name: text('The name of the machine and of its Node.'),
    zone: text('The zone of the machine.'),
    revision: integer("The pool's revision when the machine was created."),
    phase: text('Creating (until its Node is Ready), Running, Draining or Deleting.'),
    since: text('The time at which the phase began.'),
    stoppedSince: text('While the machine is powered off: when the provider noticed it.'),
    replaces: text('The node that will be drained when this one is Ready.'),
    message: text('What the machine waits for, or what is wrong with it.'),
  },
};

const status: JsonObject = {
  type: 'object',
  description: 'The machines that the pool has. The provider writes it.',
  properties: {
    observedGeneration: integer('The generation of the spec that the provider has read.'),
    phase: text('Stable, Resizing or Replacing.'),
    desired: integer('The sum of the sizes.'),
    ready: integer('The number of machines whose Node is Ready.'),
    updated: integer('The number of machines of the current revision.'),
    machines: { type: 'array', description: 'The machines, oldest first.', items: machine },
    autoscaler: {
      type: 'object',
      description:
        "The cluster autoscaler's latest verdict on each node and each unschedulable Pod.",
      'x-kubernetes-preserve-unknown-fields': true,
    },
  },
};

const columns: readonly JsonObject[] = [
  ['Desired', 'integer', '.status.desired'],
  ['Ready', 'integer', '.status.ready'],
  ['Up-to-date', 'integer', '.status.updated'],
  ['Autoscaling', 'boolean', '.spec.autoscaling.enabled'],
  ['Min', 'integer', '.spec.autoscaling.min'],
  ['Max', 'integer', '.spec.autoscaling.max'],
  ['Status', 'string', '.status.phase'],
  ['Age', 'date', '.metadata.creationTimestamp'],
].map(([name = '', type = '', jsonPath = '']) => ({ name, type, jsonPath }));

const { group, version, kind, plural } = nodePools;

export const definitionName = `${plural}.${group}`;

export const nodePoolDefinition: JsonObject = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: definitionName },
  spec: {
    group,
    names: { kind, plural },
    scope: 'Cluster',
    versions: [
      {
        name: version,
        served: true,
        storage: true,
        additionalPrinterColumns: columns,
        subresources: { status: {} },
        schema: {
          openAPIV3Schema: {
            type: 'object',
            description:
              "A NodePool is a group of equal machines that the cloud provider creates, joins to the cluster and deletes. The kind is Kubarium's own: most providers keep node pools outside the Kubernetes API.",
            required: ['spec'],
            properties: { spec, status },
            ...rule(
              `self.metadata.name == '${poolName}'`,
              `a second node pool is not simulated in Kubarium: change the pool ${poolName}`,
            ),
          },
        },
      },
    ],
  },
};

export const firstSpec: NodePoolSpec = {
  sizes: Object.fromEntries(poolZones.map((zone) => [zone, 1])),
  autoscaling: { enabled: true, min: 3, max: 6 },
  revision: 1,
};

export const nodePoolWith = (wanted: NodePoolSpec): JsonObject => ({
  apiVersion: `${group}/${version}`,
  kind,
  metadata: { name: poolName },
  spec: wanted as unknown as JsonObject,
});

const isBetween = (value: unknown, least: number, most: number): boolean =>
  Number.isInteger(value) && (value as number) >= least && (value as number) <= most;

/** Whether a spec is within the limits. It may not be if it was written while the definition was changed. */
export const isValidSpec = (found: Partial<NodePoolSpec> | undefined): boolean =>
  poolZones.every((zone) => isBetween(found?.sizes?.[zone], 0, maxNodesInZone)) &&
  isBetween(found?.revision, 1, Infinity) &&
  isBetween(found?.autoscaling?.max, 1, maxNodesInPool) &&
  isBetween(found?.autoscaling?.min, 0, found?.autoscaling?.max ?? 0) &&
  Array.isArray(found?.remove ?? []);
