/** Compares what a deployable needs with what a cluster has. */
import type { JsonObject } from '../json.ts';
import { shellWord } from '../shell-word.ts';
import type { Deployable, Needs } from './deployable.ts';

export interface StorageOffer {
  readonly name: string;
  readonly isDefault: boolean;
  /** Whether its volumes attach to one node, so that it refuses `ReadWriteMany`. */
  readonly isDisk: boolean;
  /** The StorageClass's other fields, for a copy under another name. */
  readonly fields: JsonObject;
}

export interface ClusterFeatures {
  readonly storageClasses: readonly StorageOffer[];
  readonly ingressClasses: readonly { name: string; controller: string; isDefault: boolean }[];
  readonly gatewayClasses: readonly string[];
  readonly loadBalancer: boolean;
  readonly metrics: boolean;
  /** The nodes that take ordinary Pods. */
  readonly nodes: number;
  /** The room that other Pods leave on those nodes. */
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  /** Defined if `nodepool resize` adds nodes, each with this much room. */
  readonly pool?: {
    readonly maxNodes: number;
    readonly cpuMillis: number;
    readonly memoryBytes: number;
  };
}

export type Lack =
  | { readonly type: 'cluster' | 'load-balancer' | 'metrics' }
  /** The name is '' for the default class. */
  | {
      readonly type: 'storage-class' | 'shared-storage' | 'ingress-class' | 'gateway-class';
      readonly name: string;
    }
  | {
      readonly type: 'nodes' | 'cpu' | 'memory';
      readonly needed: number;
      readonly available: number;
    };

export interface Fit {
  /** Commands that add what can be added: a class under the name that the files use, or nodes. */
  readonly commands: readonly string[];
  /** The features that are missing even then. */
  readonly lacks: readonly Lack[];
}

/** An entry of the page's list. */
export interface DeployOffer {
  readonly deployable: Deployable;
  readonly here: Fit;
  /** Defined if a new session in the world `cloud` lacks less. */
  readonly inCloud?: Fit;
  readonly variants: readonly DeployOffer[];
}

export interface DeployOffers {
  /** The added files and folders that were searched. Empty if it was the whole home folder. */
  readonly places: readonly string[];
  readonly offers: readonly DeployOffer[];
}

export function fitOf(needs: Needs, cluster: ClusterFeatures): Fit {
  if (cluster.nodes === 0 && cluster.pool === undefined) return lacking({ type: 'cluster' });
  const parts = [
    ...needs.storageClasses.map((name) => fitStorage(name, needs, cluster)),
    ...needs.ingressClasses.map((name) => fitIngress(name, needs, cluster)),
    ...needs.gatewayClasses
      .filter((name) => !cluster.gatewayClasses.some((each) => name === '' || each === name))
      .map((name) => lacking({ type: 'gateway-class', name })),
    needs.loadBalancer && !cluster.loadBalancer ? lacking({ type: 'load-balancer' }) : fits,
    needs.metrics && !cluster.metrics ? lacking({ type: 'metrics' }) : fits,
    fitNodes(needs, cluster),
  ];
  return {
    commands: parts.flatMap(({ commands }) => commands),
    lacks: parts.flatMap(({ lacks }) => lacks),
  };
}

const fits: Fit = { commands: [], lacks: [] };
const lacking = (...lacks: Lack[]): Fit => ({ commands: [], lacks });
const applying = (object: JsonObject): Fit => ({
  commands: [`echo ${shellWord(JSON.stringify(object))} | kubectl apply -f -`],
  lacks: [],
});

export function fitStorage(
  name: string,
  needs: Pick<Needs, 'sharedClasses'>,
  { storageClasses }: ClusterFeatures,
): Fit {
  const suits = ({ isDisk }: StorageOffer): boolean =>
    !isDisk || !needs.sharedClasses.includes(name);
  const named = storageClasses.find((each) => (name === '' ? each.isDefault : each.name === name));
  if (named !== undefined) return suits(named) ? fits : lacking({ type: 'shared-storage', name });
  const suitable = storageClasses.filter(suits);
  const model = suitable.find(({ isDefault }) => isDefault) ?? suitable[0];
  if (name === '' || model === undefined) return lacking({ type: 'storage-class', name });
  return applying({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    ...model.fields,
  });
}

function fitIngress(name: string, needs: Needs, { ingressClasses }: ClusterFeatures): Fit {
  if (ingressClasses.some((each) => (name === '' ? each.isDefault : each.name === name)))
    return fits;
  const [model] = ingressClasses;
  // A controller compares the annotation with its own flag, so another class would not help.
  if (model === undefined || needs.annotatedIngressClasses.includes(name))
    return lacking({ type: 'ingress-class', name });
  if (name === '') {
    const annotation = 'ingressclass.kubernetes.io/is-default-class=true';
    return {
      commands: [
        `kubectl annotate --overwrite ingressclass ${shellWord(model.name)} ${annotation}`,
      ],
      lacks: [],
    };
  }
  const spec = { controller: model.controller };
  return applying({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IngressClass',
    metadata: { name },
    spec,
  });
}

function fitNodes(needs: Needs, cluster: ClusterFeatures): Fit {
  const { pool, nodes } = cluster;
  const lacksWith = (added: number): Lack[] =>
    (
      [
        ['nodes', needs.nodes, nodes + added],
        ['cpu', needs.cpuMillis, cluster.cpuMillis + added * (pool?.cpuMillis ?? 0)],
        ['memory', needs.memoryBytes, cluster.memoryBytes + added * (pool?.memoryBytes ?? 0)],
      ] as const
    ).flatMap(([type, needed, available]) =>
      needed > available ? { type, needed, available } : [],
    );
  let added = 0;
  while (nodes + added < (pool?.maxNodes ?? 0) && lacksWith(added).length > 0) added++;
  return {
    commands: added > 0 ? [`nodepool resize ${nodes + added}`] : [],
    lacks: lacksWith(added),
  };
}
