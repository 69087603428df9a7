/** Finds the objects that a user has created or changed, as manifests that another cluster accepts. */
import type { ApiObject } from '../../api/object.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import { isObject } from '../../lib/json.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { recordOf } from '../../trace/records.ts';
import { isDerived } from '../migration/saved-state.ts';
import { isSystemWrite } from '../migration/system-edits.ts';
import type { RecordedObject } from '../session-file.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import { manifestOf } from '../migration/recorded-object.ts';

export interface OwnObject {
  readonly manifest: RecordedObject;
  /** False if the cluster created it, and the user changed it. */
  readonly isNew: boolean;
}

/** Users also write a Service's endpoints, and change the default ServiceAccount. */
const alsoWrittenByHand = /^(?:Endpoints|EndpointSlice|ServiceAccount)$/;
/** Matches the labels, annotations and taints with which controllers tie an object to their cluster. */
const clusterKey =
  /controller-uid$|service-account\.uid$|^(?:pv|node|volume|volume\.beta|deployment)\.kubernetes\.io\/(?!exclude-from|storage-class)/;
/** The fields of a spec that bind it to a node, a volume or running containers. */
const boundFields: Readonly<Record<string, readonly string[]>> = {
  Pod: ['nodeName', 'ephemeralContainers'],
  PersistentVolumeClaim: ['volumeName'],
  PersistentVolume: ['claimRef'],
  Node: ['podCIDR', 'podCIDRs'],
};

export class OwnObjects {
  private readonly definition: WorldDefinition;
  /** By uid, in the order of the user's first write: the object as the user created it. */
  private readonly written = new Map<string, ApiObject | undefined>();

  constructor(definition: WorldDefinition) {
    this.definition = definition;
  }

  handleEntry(entry: TraceEntry): void {
    const record = recordOf(entry);
    if (record?.type !== 'write' || entry.at < this.definition.openAt) return;
    const { object, verb, user } = record;
    if (isSystemWrite(record, this.definition)) return;
    // An add-on's own changes happen again, but its finished installer may not run again.
    const isAddOn = user.startsWith('system:');
    if (isAddOn && verb !== 'create') return;
    if (isDerived(object) && (isAddOn || !alsoWrittenByHand.test(object.kind))) return;
    const { uid } = object.metadata;
    if (!this.written.has(uid)) this.written.set(uid, verb === 'create' ? object : undefined);
  }

  /** Returns those that still exist. Nodes come first, because their labels and taints place the Pods. */
  list(state: ClusterState): OwnObject[] {
    return [...this.written]
      .flatMap(([uid, created]) => {
        const object = state.objects.get(uid);
        if (object === undefined || !isPortable(object)) return [];
        const cluster = state.clusterOf(object);
        const manifest = { ...portableManifest(object, created), ...(cluster && { cluster }) };
        return { manifest, isNew: created !== undefined };
      })
      .sort((a, b) => Number(b.manifest.kind === 'Node') - Number(a.manifest.kind === 'Node'));
  }
}

const isPortable = ({ metadata }: ApiObject): boolean =>
  metadata.deletionTimestamp === undefined &&
  !metadata.ownerReferences?.some(({ controller }) => controller) &&
  metadata.annotations?.['pv.kubernetes.io/provisioned-by'] === undefined;

type Fields = Record<string, unknown>;

const fieldsAt = (value: unknown, ...path: string[]): Fields => {
  const found = path.reduce((at, key) => (isObject(at) ? at[key] : undefined), value);
  return isObject(found) ? found : {};
};

function portableManifest(object: ApiObject, created: ApiObject | undefined): ApiObject {
  const manifest = manifestOf(object);
  const [root, metadata, spec] = [
    fieldsAt(manifest),
    fieldsAt(manifest, 'metadata'),
    fieldsAt(manifest, 'spec'),
  ];
  const maps = [fieldsAt(metadata, 'labels'), fieldsAt(metadata, 'annotations')];
  for (const field of boundFields[object.kind] ?? [])
    spec[field] = fieldsAt(created, 'spec')[field];
  if (object.apiVersion === 'batch/v1' && spec['manualSelector'] !== true) {
    delete spec['selector'];
    maps.push(fieldsAt(spec, 'template', 'metadata', 'labels'));
  }
  if (object.kind === 'Node') {
    // The network plugin keeps its addresses there.
    for (const key of Object.keys(fieldsAt(metadata, 'annotations')))
      if (/^(?:flannel\.|projectcalico\.)/.test(key)) delete fieldsAt(metadata, 'annotations')[key];
    const taints = (spec['taints'] ?? []) as readonly { readonly key: string }[];
    spec['taints'] = taints.filter(({ key }) => !clusterKey.test(key));
  }
  if (root['type'] === 'kubernetes.io/service-account-token') delete root['data'];
  for (const map of maps)
    for (const key of Object.keys(map)) if (clusterKey.test(key)) delete map[key];
  return manifest;
}
