/**
 * Binds a Pod's WaitForFirstConsumer claims before the Pod. The scheduler reserves their volumes or
 * selects the node to provision them on, and the volume controller does the rest. Upstream:
 * plugins/volumebinding/binder.go (BindPodVolumes).
 */
import { keyOf } from '../../api/object.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/types.gen.ts';
import {
  type ApiClient,
  type InformerFactory,
  isFullyBound,
  performWrites,
  bindVolumeToClaim,
  type ApiWrite,
} from '../client/index.ts';
import { selectedNodeAnnotation, type VolumeMatch } from './plugins/volume-binding.ts';

interface PendingBinding {
  readonly claims: Set<string>;
  readonly done: (isBound: boolean) => void;
}

/** Upstream's bindTimeoutSeconds. */
const timeoutMs = 600_000;

export class VolumeBinder {
  private readonly client: ApiClient;
  private readonly waiting = new Set<PendingBinding>();

  constructor(client: ApiClient, informers: InformerFactory) {
    this.client = client;
    informers.of('PersistentVolumeClaim').on({
      added: (claim) => this.onClaimUpdate(claim),
      updated: (claim, old) =>
        hasSelectedNode(old) && !hasSelectedNode(claim)
          ? this.giveUp(claim)
          : this.onClaimUpdate(claim),
      deleted: (claim) => this.giveUp(claim),
    });
  }

  /**
   * Reserves the volumes. Calls `done` with true once all claims are bound, or false on failure.
   */
  bind(
    matches: readonly VolumeMatch[],
    pod: string,
    node: string,
    done: (isBound: boolean) => void,
  ): void {
    const waiting = { claims: new Set(matches.map(({ claim }) => keyOf(claim))), done };
    this.waiting.add(waiting);
    const writes = matches.map(({ volume, claim }) =>
      volume === undefined
        ? selectNodeForClaim(claim, node, pod)
        : reserveVolume(volume, claim, pod),
    );
    const listener = { wrote: () => undefined, failed: () => undefined };
    performWrites(this.client, writes, listener, (failure) => {
      if (failure !== undefined) this.end(waiting, false);
    });
    const { process } = this.client;
    const address = process.site.register({
      receive: () => {
        process.site.unregister(address);
        this.end(waiting, false);
      },
    });
    process.site.after(timeoutMs, address, {});
  }

  private onClaimUpdate(claim: PersistentVolumeClaim): void {
    if (this.waiting.size === 0 || !isFullyBound(claim)) return;
    for (const one of [...this.waiting]) {
      if (one.claims.delete(keyOf(claim)) && one.claims.size === 0) this.end(one, true);
    }
  }

  /** Ends the wait for a claim that is gone, or whose provisioner asks for another node. */
  private giveUp(claim: PersistentVolumeClaim): void {
    for (const one of [...this.waiting]) if (one.claims.has(keyOf(claim))) this.end(one, false);
  }

  private end(one: PendingBinding, isBound: boolean): void {
    if (this.waiting.delete(one)) one.done(isBound);
  }
}

const hasSelectedNode = ({ metadata }: PersistentVolumeClaim): boolean =>
  metadata.annotations?.[selectedNodeAnnotation] !== undefined;

const reserveVolume = (
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  pod: string,
): ApiWrite => ({
  verb: 'update',
  kind: 'PersistentVolume',
  key: volume.metadata.name,
  body: bindVolumeToClaim(volume, claim),
  because: ['{} is to run where {} is', pod, volume.metadata.name],
});

/** Annotates the claim with the node on which its volume must be provisioned. */
function selectNodeForClaim(claim: PersistentVolumeClaim, node: string, pod: string): ApiWrite {
  const annotations = { ...claim.metadata.annotations, [selectedNodeAnnotation]: node };
  return {
    verb: 'update',
    kind: 'PersistentVolumeClaim',
    key: keyOf(claim),
    body: { ...claim, metadata: { ...claim.metadata, annotations } },
    because: ['{} is to run on {}', pod, node],
  };
}
