/**
 * Splits rendered files into documents, and sorts them into hooks and ordinary manifests. Follows
 * Helm's pkg/release/v1/util.
 */
import { goQuote } from '../../../lib/go/text.ts';
import { type Warn, withPrefix } from '../chart/chart.ts';
import { type StructShape, unmarshalYaml } from '../chart/unmarshal.ts';

/** One YAML document. */
export interface Manifest {
  /** The template that it came from: `web/templates/service.yaml`. */
  readonly path: string;
  readonly content: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly annotations: Readonly<Record<string, string>>;
}

/** A hook, with the field names of a release's JSON. */
export interface Hook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  readonly weight: number;
  readonly delete_policies: readonly string[];
  readonly output_log_policies: readonly string[];
}

const installOrder: readonly string[] = `PriorityClass Namespace NetworkPolicy ResourceQuota
  LimitRange PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap
  StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole
  ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList
  Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler
  StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration
  ValidatingWebhookConfiguration`.split(/\s+/);

/** Sorts stably by `order`. Other kinds come last, by name. */
function sortByKind<Item extends { readonly kind: string }>(
  items: readonly Item[],
  order = installOrder,
): Item[] {
  const rank = ({ kind }: Item) => (order.includes(kind) ? order.indexOf(kind) : order.length);
  return items.toSorted(
    (a, b) => rank(a) - rank(b) || (a.kind < b.kind ? -1 : Number(a.kind > b.kind)),
  );
}

/** Splits a text at `---`. Only the last document keeps its trailing white space. */
export const splitManifests = (text: string): string[] =>
  text
    .trimStart()
    .split(/(?:^|\n)---/)
    .map((part, i, all) => (i === all.length - 1 ? part.trimStart() : part.trim()))
    .filter((part) => part !== '');

const headShape: StructShape = {
  type: 'util.SimpleHead',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    metadata: {
      type: String.raw`struct { Name string "json:\"name\""; Annotations map[string]string "json:\"annotations\"" }`,
      fields: { name: 'string', annotations: 'strings' },
    },
  },
};

interface Head {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly annotations?: Record<string, string> };
}

/** Returns the documents of one file. Throws a ChartError if one is not YAML. */
const parseManifests = (path: string, text: string): Manifest[] =>
  splitManifests(text).map((content) => {
    const head = withPrefix(`YAML parse error on ${path}`, () => unmarshalYaml(content, headShape));
    const { apiVersion = '', kind = '', metadata = {} } = (head ?? {}) as Head;
    const { name = '', annotations = {} } = metadata;
    return { path, content, apiVersion, kind, name, annotations };
  });

const isHookEvent = (event: string): boolean =>
  /^((pre|post)-(install|delete|upgrade|rollback)|test)$/.test(event);

/** Returns the manifests and the hooks of rendered files, each in the order of installation. */
export function sortManifests(
  files: ReadonlyMap<string, string>,
  warn: Warn,
): { manifests: Manifest[]; hooks: Hook[] } {
  const all = [...files.keys()]
    .sort()
    .flatMap((path) => parseManifests(path, files.get(path) ?? ''));
  const manifests: Manifest[] = [];
  const hooks: Hook[] = [];
  for (const manifest of all) {
    const types = manifest.annotations['helm.sh/hook'];
    const hook = hookOf(manifest);
    if (types === undefined) manifests.push(manifest);
    else if (hook.events.every(isHookEvent)) hooks.push(hook);
    else {
      const shown = /^[^\s"=]+$/.test(types) ? types : goQuote(types);
      warn(`level=INFO msg="skipping unknown hooks" hookTypes=${shown}`);
    }
  }
  return { manifests: sortByKind(manifests), hooks: sortByKind(hooks) };
}

function hookOf({ name, kind, path, content, annotations }: Manifest): Hook {
  const listAt = (key: string) =>
    annotations[`helm.sh/${key}`]?.split(',').map((item) => item.trim().toLowerCase()) ?? [];
  const weight = annotations['helm.sh/hook-weight'] ?? '';
  return {
    name,
    kind,
    path,
    manifest: content,
    events: listAt('hook').map((event) => (event === 'test-success' ? 'test' : event)),
    weight: /^[-+]?\d+$/.test(weight) ? Number(weight) : 0,
    delete_policies: listAt('hook-delete-policy'),
    output_log_policies: listAt('hook-output-log-policy'),
  };
}

/** Formats one document as `helm template` and a release's `manifest` have it. */
export const formatDocument = (path: string, content: string): string =>
  `---\n# Source: ${path}\n${content}\n`;
