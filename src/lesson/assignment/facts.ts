/**
 * Splits an object into facts that a goal can require. A fact leaves out what differs between
 * correct solutions, such as the names of containers, volumes and ports.
 */
import type { ApiObject } from '../../api/object.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import type { Bilingual } from '../course.ts';

export interface Fact {
  /** The subject of the fact. A fact with the same key replaces it. */
  readonly key: string;
  /** The fields that state it. */
  readonly part: JsonObject;
  /** The end of a sentence that starts with the object. */
  readonly says: Bilingual;
  /**
   * Its meaning in a new object: `default` if the API server or kubectl probably filled it in,
   * `optional` if another solution may well differ.
   */
  readonly ifNew?: 'default' | 'optional' | undefined;
}

const maxShown = 80;

export function code(value: Json | undefined): string {
  const text = (typeof value === 'string' ? value : JSON.stringify(value)) || '""';
  const line = text.replaceAll(/[\s`]+/g, ' ').trim();
  return `\`${line.length > maxShown ? `${line.slice(0, maxShown)}…` : line}\``;
}

export const fieldsAt = (value: unknown, ...path: readonly string[]): JsonObject => {
  const found = path.reduce((at, key) => (isObject(at) ? at[key] : undefined), value);
  return isObject(found) ? (found as JsonObject) : {};
};
const itemsOf = (list: Json | undefined): readonly JsonObject[] =>
  Array.isArray(list) ? (list as JsonObject[]) : [];
const nested = (path: readonly string[], part: JsonObject): JsonObject =>
  path.reduceRight((inside, key) => ({ [key]: inside }), part);

const has = (
  key: string,
  part: JsonObject,
  en: string,
  zh: string,
  ifNew?: Fact['ifNew'],
): Fact => ({
  ...{ key, part, ifNew },
  says: { en: `has ${en}`, zh: `具有${zh}` },
});

/** Fields that have a default, or that any of several values would serve. */
const incidental = new Set(
  `pathType protocol scheme volumeName volumeMode defaultMode apiGroup creationTimestamp timeAdded
  timeoutSeconds periodSeconds successThreshold failureThreshold`.split(/\s+/),
);

const essential = (value: Json): Json =>
  Array.isArray(value)
    ? (value as Json[]).map(essential)
    : isObject(value)
      ? Object.fromEntries(
          Object.entries(value as JsonObject)
            .filter(([key]) => !incidental.has(key))
            .map(([key, inside]) => [key, essential(inside as Json)]),
        )
      : value;

/** Returns a fact for each field but the `known` ones. Mappings are split into their fields. */
function otherFields(
  fields: JsonObject,
  known: readonly string[],
  wrap: (part: JsonObject) => JsonObject,
  ifNew: (field: string) => Fact['ifNew'],
  prefix = '',
): Fact[] {
  return Object.entries(essential(fields) as JsonObject).flatMap(([field, value = null]) => {
    const name = prefix + field;
    if (known.includes(field)) return [];
    if (isObject(value)) {
      const inside = (part: JsonObject): JsonObject => wrap({ [field]: part });
      return otherFields(value as JsonObject, [], inside, () => ifNew(field), `${name}.`);
    }
    const says = {
      en: `has ${code(name)} set to ${code(value)}`,
      zh: `的 ${code(name)} 为 ${code(value)}`,
    };
    return [{ key: name, part: wrap({ [field]: value }), says, ifNew: ifNew(field) }];
  });
}

export function factsOf(object: ApiObject): Fact[] {
  return [...metadataFacts(object), ...ownFacts(object)];
}

function ownFacts(object: ApiObject): Fact[] {
  const spec = fieldsAt(object, 'spec');
  const inSpec = (part: JsonObject): JsonObject => ({ spec: part });
  switch (object.kind) {
    case 'Pod':
      return podFacts(object, ['spec']);
    case 'Deployment':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'ReplicaSet':
    case 'Job':
    case 'CronJob': {
      const path = object.kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec'] : ['spec'];
      const ifNew = (field: string) =>
        /^(schedule|replicas)$/.test(field) ? undefined : 'default';
      return [
        ...otherFields(spec, ['template', 'jobTemplate', 'selector'], inSpec, ifNew),
        ...podFacts(object, [...path, 'template', 'spec']),
      ];
    }
    case 'Service':
      return serviceFacts(spec);
    case 'Ingress':
      return [...routeFacts(spec), ...otherFields(spec, ['rules'], inSpec, () => undefined)];
    case 'ConfigMap':
    case 'Secret':
      return dataFacts(object);
    case 'Node':
      return nodeFacts(spec);
    case 'Role':
    case 'ClusterRole':
      return ruleFacts(itemsOf(fieldsAt(object)['rules']));
    case 'RoleBinding':
    case 'ClusterRoleBinding':
      return bindingFacts(fieldsAt(object));
    case 'Namespace':
    case 'CustomResourceDefinition':
      return [];
    default:
      return otherFields(spec, ['claimRef'], inSpec, (field) =>
        field === 'storageClassName' ? 'optional' : undefined,
      );
  }
}

function metadataFacts({ metadata: { labels = {}, annotations = {} } }: ApiObject): Fact[] {
  const isAutomatic = (key: string): boolean => /(kubernetes\.io|k8s\.io|helm\.sh)\//.test(key);
  return [
    ...Object.entries(labels).map(([key, value]) => {
      const pair = code(`${key}=${value}`);
      const ifNew = isAutomatic(key) || /^(app|run|job-name|controller-uid)$/.test(key);
      const part = { metadata: { labels: { [key]: value } } };
      return has(
        `label-${key}`,
        part,
        `the label ${pair}`,
        `标签 ${pair}`,
        ifNew ? 'default' : undefined,
      );
    }),
    ...Object.entries(annotations)
      .filter(([key]) => !isAutomatic(key))
      .map(([key, value]) => {
        const pair = code(`${key}: ${value}`);
        const part = { metadata: { annotations: { [key]: value } } };
        return has(`annotation-${key}`, part, `the annotation ${pair}`, `注解 ${pair}`);
      }),
  ];
}

function podFacts(object: ApiObject, path: readonly string[]): Fact[] {
  const spec = fieldsAt(object, ...path);
  const inPod = (part: JsonObject): JsonObject => nested(path, part);
  const containers = ['containers', 'initContainers'].flatMap((list) =>
    itemsOf(spec[list]).flatMap((container, i) =>
      containerFacts(container, (part) => inPod({ [list]: [part] })).map((fact) => ({
        ...fact,
        key: list === 'containers' && i === 0 ? fact.key : `${list}-${i}-${fact.key}`,
      })),
    ),
  );
  const volumes = itemsOf(spec['volumes']).flatMap(({ name, ...source }) => {
    if (String(name).startsWith('kube-api-access-')) return [];
    const volume = essential(source) as JsonObject;
    const [part, shown] = [inPod({ volumes: [volume] }), code(volume)];
    return [has(`volume-${String(name)}`, part, `the volume ${shown}`, `卷 ${shown}`)];
  });
  const tolerations = itemsOf(spec['tolerations'])
    .filter(({ key }) => key !== undefined && !String(key).startsWith('node.kubernetes.io/'))
    .map(({ key = '' }) => ({
      key: `toleration-${String(key)}`,
      part: inPod({ tolerations: [{ key }] }),
      says: { en: `tolerates the taint ${code(key)}`, zh: `容忍污点 ${code(key)}` },
    }));
  const known = ['containers', 'initContainers', 'volumes', 'tolerations', 'serviceAccount'];
  const isChosen = (field: string): boolean =>
    /^(nodeSelector|affinity|securityContext|priorityClassName)$/.test(field) ||
    (field === 'serviceAccountName' && spec[field] !== 'default');
  const others = otherFields(spec, [...known, 'nodeName'], inPod, (field) =>
    isChosen(field) ? undefined : 'default',
  );
  return [...containers, ...volumes, ...tolerations, ...others];
}

function containerFacts(container: JsonObject, wrap: (part: JsonObject) => JsonObject): Fact[] {
  const { image = '', env, volumeMounts } = container;
  const ifNew = (field: string): Fact['ifNew'] =>
    /^(command|args)$/.test(field)
      ? 'optional'
      : /^(termination|imagePull|stdin|tty)/.test(field)
        ? 'default'
        : undefined;
  const says = { en: `uses the image ${code(image)}`, zh: `使用镜像 ${code(image)}` };
  return [
    { key: 'image', part: wrap({ image }), says },
    ...itemsOf(env).map((variable) => {
      const { name, value = '', valueFrom } = variable;
      const shown = code(valueFrom ? name : `${String(name)}=${String(value)}`);
      const [en, zh] = valueFrom
        ? [` from ${code(valueFrom)}`, `，来自 ${code(valueFrom)}`]
        : ['', ''];
      const part = wrap({ env: [variable] });
      return has(
        `env-${String(name)}`,
        part,
        `the environment variable ${shown}${en}`,
        `环境变量 ${shown}${zh}`,
      );
    }),
    ...itemsOf(volumeMounts)
      .filter(({ name }) => !String(name).startsWith('kube-api-access-'))
      .map(({ mountPath = '' }) => ({
        key: `mount-${String(mountPath)}`,
        part: wrap({ volumeMounts: [{ mountPath }] }),
        says: { en: `mounts a volume at ${code(mountPath)}`, zh: `在 ${code(mountPath)} 挂载了卷` },
      })),
    ...otherFields(
      container,
      ['name', 'image', 'env', 'volumeMounts', 'ports', 'imagePullPolicy'],
      wrap,
      ifNew,
    ),
  ];
}

function serviceFacts(spec: JsonObject): Fact[] {
  const { type = 'ClusterIP', clusterIP } = spec;
  const ports = itemsOf(spec['ports']).flatMap(({ port = 0, targetPort = port, nodePort }, i) => [
    has(
      `port-${i}`,
      { spec: { ports: [{ port }] } },
      `the port ${code(port)}`,
      `端口 ${code(port)}`,
    ),
    has(
      `target-port-${i}`,
      { spec: { ports: [{ targetPort }] } },
      `the target port ${code(targetPort)}`,
      `目标端口 ${code(targetPort)}`,
    ),
    ...(nodePort === undefined
      ? []
      : [
          has(
            `node-port-${i}`,
            { spec: { ports: [{ nodePort }] } },
            `the node port ${code(nodePort)}`,
            `节点端口 ${code(nodePort)}`,
          ),
        ]),
  ]);
  const selector = Object.entries(fieldsAt(spec, 'selector')).map(([key, value = '']) => {
    const pair = code(`${key}=${String(value)}`);
    const says = { en: `selects Pods by ${pair}`, zh: `按 ${pair} 选择 Pod` };
    return { key: `selector-${key}`, part: { spec: { selector: { [key]: value } } }, says };
  });
  const says = { en: `is of type ${code(type)}`, zh: `的类型为 ${code(type)}` };
  const headless = { en: 'is headless', zh: '是无头服务' };
  return [
    {
      key: 'type',
      part: { spec: { type } },
      says,
      ifNew: type === 'ClusterIP' ? 'default' : undefined,
    },
    ...(clusterIP === 'None'
      ? [{ key: 'headless', part: { spec: { clusterIP } }, says: headless }]
      : []),
    ...ports,
    ...selector,
  ];
}

const routeFacts = (spec: JsonObject): Fact[] =>
  itemsOf(spec['rules']).flatMap(({ host = '', http }) =>
    itemsOf(fieldsAt(http)['paths']).map(({ path = '', backend = {} }) => {
      const { name, port } = fieldsAt(backend, 'service');
      const from = code(`${String(host)}${String(path)}`);
      const to = code(`${String(name)}:${Object.values(fieldsAt(port)).join('')}`);
      return {
        key: `route-${String(host)}${String(path)}`,
        part: { spec: { rules: [{ host, http: { paths: [{ path, backend }] } }] } },
        says: { en: `routes ${from} to the Service ${to}`, zh: `把 ${from} 转发到 Service ${to}` },
      };
    }),
  );

function dataFacts(object: ApiObject): Fact[] {
  return Object.entries(fieldsAt(object, 'data')).map(([key, value = '']) => {
    const text = object.kind === 'Secret' ? (decodeBase64(String(value)) ?? '') : String(value);
    const says = {
      en: `has the key ${code(key)} with the value ${code(text)}`,
      zh: `中键 ${code(key)} 的值为 ${code(text)}`,
    };
    const ifNew = text.length > maxShown ? 'optional' : undefined;
    return { key: `data-${key}`, part: { data: { [key]: value } }, says, ifNew };
  });
}

function nodeFacts(spec: JsonObject): Fact[] {
  const unschedulable = spec['unschedulable'] === true;
  const says = unschedulable
    ? { en: 'is cordoned', zh: '已被标记为不可调度' }
    : { en: 'is not cordoned', zh: '可以调度 Pod' };
  const taints = itemsOf(spec['taints'])
    .filter(({ key }) => !String(key).startsWith('node.kubernetes.io/'))
    .map((taint) => {
      const { key, value, effect } = taint as Record<string, string | undefined>;
      const shown = code(`${key}${value ? `=${value}` : ''}:${effect}`);
      const part = { spec: { taints: [essential(taint)] } };
      return has(`taint-${key}`, part, `the taint ${shown}`, `污点 ${shown}`);
    });
  return [{ key: 'cordon', part: { spec: { unschedulable } }, says, ifNew: 'default' }, ...taints];
}

/** One fact for each verb and resource, so that the rules may be grouped in any way. */
const ruleFacts = (rules: readonly JsonObject[]): Fact[] =>
  rules.flatMap(({ resources = [], verbs = [] }) =>
    (resources as string[]).flatMap((resource) =>
      (verbs as string[]).map((verb) => ({
        key: `${verb}-${resource}`,
        part: { rules: [{ resources: [resource], verbs: [verb] }] },
        says: {
          en: `allows ${code(verb)} on ${code(resource)}`,
          zh: `允许对 ${code(resource)} 执行 ${code(verb)}`,
        },
      })),
    ),
  );

function bindingFacts(binding: JsonObject): Fact[] {
  const { name: role = '' } = fieldsAt(binding, 'roleRef');
  return itemsOf(binding['subjects']).map(({ kind = '', name = '' }) => ({
    key: `subject-${String(name)}`,
    part: { roleRef: { name: role }, subjects: [{ kind, name }] },
    says: {
      en: `grants ${code(role)} to the ${String(kind)} ${code(name)}`,
      zh: `将 ${code(role)} 授予 ${String(kind)} ${code(name)}`,
    },
  }));
}

/** Returns the fact that an object works, if it does and if its kind has such a state. */
export function readinessOf(object: ApiObject): Fact | undefined {
  const { replicas = 1 } = fieldsAt(object, 'spec');
  const { conditions } = fieldsAt(object, 'status');
  const state = (part: JsonObject, en: string, zh: string): Fact => ({
    ...{ key: 'ready', part },
    says: { en, zh },
  });
  const condition = (type: string) => ({ status: { conditions: [{ type, status: 'True' }] } });
  switch (object.kind) {
    case 'Deployment':
    case 'StatefulSet':
    case 'ReplicaSet': {
      const updated = object.kind === 'Deployment' && { updatedReplicas: replicas };
      return state(
        { spec: { replicas }, status: { replicas, readyReplicas: replicas, ...updated } },
        `has ${String(replicas)} ready ${replicas === 1 ? 'Pod' : 'Pods'}`,
        `有 ${String(replicas)} 个就绪的 Pod`,
      );
    }
    case 'DaemonSet': {
      const { desiredNumberScheduled: numberReady = 0 } = fieldsAt(object, 'status');
      const count = String(numberReady);
      return state(
        { status: { numberReady } },
        `is ready on ${count} nodes`,
        `在 ${count} 个节点上就绪`,
      );
    }
    case 'Pod':
    case 'Node':
      return itemsOf(conditions).some(({ reason }) => reason === 'PodCompleted')
        ? state({ status: { phase: 'Succeeded' } }, 'has completed', '已运行完成')
        : state(condition('Ready'), 'is ready', '已就绪');
    case 'Job':
      return state(condition('Complete'), 'has completed', '已运行完成');
    case 'PersistentVolumeClaim':
      return state({ status: { phase: 'Bound' } }, 'is bound', '已绑定');
    default:
      return undefined;
  }
}
