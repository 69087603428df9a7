/** Writes on one line the list items that people read as one thing, such as a variable or a rule. */
import type { JsonObject } from '../../../../lib/json.ts';

/** Returns the value at a path below the item, or an empty string. */
export type TextAt = (...path: string[]) => string;

type ItemLine = (at: TextAt, item: JsonObject) => readonly [label: unknown, value: unknown];

/** Joins the parts that are not empty. */
const join = (separator: string, ...parts: string[]): string =>
  parts.filter((part) => part !== '').join(separator);

/** `ConfigMap shop`, or nothing without a name. */
const named = (kind: string, name: string): string => name && `${kind} ${name}`;

const keyReference = (at: TextAt, kind: string, field: string): string =>
  named(kind, join('/', at('valueFrom', field, 'name'), at('valueFrom', field, 'key')));

const taint = (at: TextAt): string => `${join('=', at('key') || '*', at('value'))}:${at('effect')}`;

const volumeSource = (at: TextAt, volume: JsonObject): string =>
  named('ConfigMap', at('configMap', 'name')) ||
  named('Secret', at('secret', 'secretName')) ||
  named('PVC', at('persistentVolumeClaim', 'claimName')) ||
  named('hostPath', at('hostPath', 'path')) ||
  (Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir');

/** By the name of the list. An item whose label or value is not a string is drawn field by field. */
export const itemLines: ReadonlyMap<string, ItemLine> = new Map<string, ItemLine>([
  [
    'env',
    (at, { name, value }) => [
      name,
      value ??
        (keyReference(at, 'ConfigMap', 'configMapKeyRef') ||
          keyReference(at, 'Secret', 'secretKeyRef') ||
          undefined),
    ],
  ],
  [
    'envFrom',
    (at) => [
      'envFrom',
      named('ConfigMap', at('configMapRef', 'name')) || named('Secret', at('secretRef', 'name')),
    ],
  ],
  ['volumeMounts', (_, { mountPath, name }) => [mountPath, name]],
  ['volumes', (at, item) => [item['name'], volumeSource(at, item)]],
  ['conditions', (_, { type, status }) => [type, status]],
  ['taints', (at) => ['taints', taint(at)]],
  ['tolerations', (at) => ['tolerations', taint(at)]],
  [
    'matchExpressions',
    (at) => ['matchExpressions', join(' ', at('key'), at('operator'), at('values'))],
  ],
  [
    'paths',
    (at, { path }) => [
      path,
      `${at('backend', 'service', 'name')}:${at('backend', 'service', 'port')}`,
    ],
  ],
  ['subjects', (at) => ['subjects', named(at('kind'), at('name'))]],
  ['ownerReferences', (at) => ['ownerReferences', named(at('kind'), at('name'))]],
  [
    'rules',
    (at) => [
      at('resources') ? join('/', at('resources'), at('resourceNames')) : undefined,
      at('verbs') || undefined,
    ],
  ],
  ['listeners', (at, { name }) => [name, join(' ', at('protocol'), at('port'), at('hostname'))]],
  [
    'backendRefs',
    (at) => [
      'backendRefs',
      join(' ', join(':', at('name'), at('port')), named('weight', at('weight'))),
    ],
  ],
]);
