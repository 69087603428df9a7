/** Small manifests for the tests of what a folder can deploy. */
import type { HomeFile } from '../../src/lib/file-import.ts';

export type Tree = Readonly<Record<string, string>>;

export const filesOf = (tree: Tree, top = 'app/'): HomeFile[] =>
  Object.entries(tree).map(([path, text]) => ({ path: top + path, text }));

export const object = (kind: string, metadata: string, rest = '', apiVersion = 'v1'): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${metadata}}\n${rest}\n`;

export const deployment = (
  name: string,
  { image = 'nginx:1.27', metadata = '', container = '', pod = '', replicas = '1' } = {},
): string =>
  object(
    'Deployment',
    name + metadata,
    `spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: "${image}"${container}}]${pod}}`,
    'apps/v1',
  );

export const service = (name: string, type = 'ClusterIP'): string =>
  object('Service', name, `spec: {type: ${type}, ports: [{port: 80}]}`);

export const claim = (name: string, fields = '', mode = 'ReadWriteOnce'): string =>
  object(
    'PersistentVolumeClaim',
    name,
    `spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}${fields}}`,
  );

export const ingress = (metadata: string, fields = ''): string =>
  object(
    'Ingress',
    metadata,
    `spec: {defaultBackend: {service: {name: web, port: {number: 80}}}${fields}}`,
    'networking.k8s.io/v1',
  );

/** The CRD is too large for client-side apply. */
export const crd = (kind: string): string =>
  object(
    'CustomResourceDefinition',
    `${kind.toLowerCase()}s.example.com`,
    `spec:
  group: example.com
  scope: Namespaced
  names: {kind: ${kind}, plural: ${kind.toLowerCase()}s}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: ${'x'.repeat(300_000)}`,
    'apiextensions.k8s.io/v1',
  );

export const custom = (kind: string): string => object(kind, 'one', '', 'example.com/v1');

export const chart = (name: string, rest = ''): string =>
  `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${rest}`;
