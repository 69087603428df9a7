/**
 * Flux's kustomize-controller: applies the manifests of each Kustomization whenever its source has a
 * new revision, and at its interval. Upstream: github.com/fluxcd/kustomize-controller
 * (kustomization_controller.go).
 */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { Program } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';
import { type TrackedFile, isFileList, parseJson } from '../git/objects.ts';
import { TransportError, sendHttp } from '../git/transport.ts';
import { buildObjects } from './build.ts';
import { FluxController, ReconcileError, type Reconciler, intervalMs } from './controller.ts';
import {
  type Artifact,
  type GitRepository,
  type InventoryEntry,
  type Kustomization,
  type KustomizationSpec,
  gitRepositories,
  kustomizations,
} from './kinds.ts';
import { ResourceManager } from './resource-manager.ts';
import {
  appliedObjectAnnotations,
  kustomizationFields,
  kustomizeControllerFlags,
} from './settings.ts';
import { describeTransportError } from './source-controller.ts';
import { readUrl } from '../../host/notes/missing-files.ts';

export const kustomizeController: Program = {
  name: 'kustomize-controller',
  *main(process) {
    const controller = FluxController.start(process, kustomizeControllerFlags, kustomizations);
    if (controller === undefined) return 2;
    return yield* controller.run(new KustomizationReconciler(controller));
  },
};

const artifactOf = (source: ApiObject | undefined): Artifact | undefined =>
  (source as GitRepository | undefined)?.status?.artifact;

const sourceKeyOf = ({ metadata, spec }: Kustomization): string =>
  `${spec?.sourceRef.namespace ?? metadata.namespace}/${spec?.sourceRef.name}`;

/** The fields of the status that a reconciliation sets as it proceeds. */
interface SyncProgress {
  lastAttemptedRevision?: string;
  lastAppliedRevision?: string;
  inventory?: { readonly entries: readonly InventoryEntry[] };
}

class KustomizationReconciler implements Reconciler<Kustomization> {
  private readonly controller: FluxController;

  constructor(controller: FluxController) {
    this.controller = controller;
    const { informers } = controller;
    const enqueueUsers = (source: ApiObject, old?: ApiObject) => {
      if (artifactOf(source)?.revision === artifactOf(old)?.revision) return;
      for (const object of informers.select(kustomizations).store.list())
        if (sourceKeyOf(object) === keyOf(source)) controller.enqueue(keyOf(object));
    };
    informers.select(gitRepositories).on({ added: enqueueUsers, updated: enqueueUsers });
  }

  *reconcile(object: Kustomization): Coroutine<number> {
    const { controller } = this;
    const { site } = controller.process;
    const { spec } = object;
    if (spec === undefined) return Infinity;
    controller.report(object, kustomizationFields, spec);
    const startedAt = site.now;
    const progress: SyncProgress = {};
    let failure: ReconcileError | undefined;
    try {
      yield* this.sync(object, spec, progress);
    } catch (error) {
      if (!(error instanceof ReconcileError)) throw error;
      failure = error;
    }
    const reason = failure?.reason ?? 'ReconciliationSucceeded';
    const message = failure?.message ?? `Applied revision: ${progress.lastAppliedRevision}`;
    const status = failure ? 'False' : 'True';
    yield* controller.writeStatus(object, [{ type: 'Ready', status, reason, message }], progress);
    if (failure) {
      // Waiting for the source is normal, and gets no Event.
      if (/^(Source|GitRepository)\b.* not found/.test(message) && reason === 'ArtifactFailed')
        controller.log('info', message, keyOf(object));
      else controller.record(object, 'Warning', reason, message);
      if (message.endsWith('retrying in 30s')) return 30_000;
      return intervalMs(spec.retryInterval ?? spec.interval);
    }
    const delay = intervalMs(spec.interval);
    const took = formatGoDuration(Math.ceil(site.now - startedAt));
    const finished = `Reconciliation finished in ${took}, next run in ${formatGoDuration(delay)}`;
    controller.record(object, 'Normal', reason, finished);
    return delay;
  }

  *finalize(object: Kustomization): Coroutine {
    const { controller } = this;
    for (const declaration of [kustomizationFields, appliedObjectAnnotations])
      controller.report(object, declaration, {});
    if (object.spec?.prune !== true || object.spec.suspend === true) return;
    const manager = new ResourceManager(controller, object, 'prune');
    this.recordChanges(object, yield* manager.deleteAll(object.status?.inventory?.entries ?? []));
  }

  private *sync(object: Kustomization, spec: KustomizationSpec, progress: SyncProgress): Coroutine {
    const { controller } = this;
    const { revision, url } = this.findArtifact(object, spec);
    const files = yield* this.download(url);
    progress.lastAttemptedRevision = revision;
    const objects = buildObjects(files, spec, (at) => readUrl(controller.process, at));
    const { prefix = '' } = appliedObjectAnnotations;
    const annotations = objects
      .flatMap(({ metadata }) => Object.entries(metadata.annotations ?? {}))
      .filter(([name]) => name.startsWith(prefix))
      .map(([name, value]) => [name.slice(prefix.length), value] as const);
    controller.report(object, appliedObjectAnnotations, Object.fromEntries(annotations));
    const manager = new ResourceManager(controller, object, revision);
    this.recordChanges(object, yield* manager.applyAll(objects));
    const entries = manager.inventory;
    const ids = new Set(entries.map(({ id }) => id));
    const stale = object.status?.inventory?.entries.filter(({ id }) => !ids.has(id)) ?? [];
    if (spec.prune) this.recordChanges(object, yield* manager.deleteAll(stale));
    // Without `prune`, a removed object leaves the inventory too, so Flux never deletes it later.
    progress.inventory = { entries };
    progress.lastAppliedRevision = revision;
  }

  private recordChanges(object: Kustomization, lines: readonly string[]): void {
    if (lines.length > 0) this.controller.record(object, 'Normal', 'Progressing', lines.join('\n'));
  }

  private findArtifact(object: Kustomization, { sourceRef }: KustomizationSpec): Artifact {
    const fail = (message: string) => new ReconcileError(message, 'ArtifactFailed');
    if (sourceRef.kind !== gitRepositories.kind)
      throw fail(`the source kind ${sourceRef.kind} is not simulated in Kubarium`);
    const source = this.controller.informers.select(gitRepositories).store.get(sourceKeyOf(object));
    if (source === undefined)
      throw fail(`GitRepository.${gitRepositories.group} "${sourceRef.name}" not found`);
    const artifact = artifactOf(source);
    if (artifact === undefined) throw fail('Source artifact not found, retrying in 30s');
    return artifact;
  }

  private *download(url: string): Coroutine<readonly TrackedFile[]> {
    try {
      const files = parseJson((yield* sendHttp(this.controller.process, url)).body);
      if (isFileList(files)) return files;
    } catch (error) {
      if (!(error instanceof TransportError)) throw error;
      const why = describeTransportError(error, url);
      throw new ReconcileError(`failed to download archive: ${why}`, 'ArtifactFailed');
    }
    const message = 'Source is not ready, artifact not found, retrying in 30s';
    throw new ReconcileError(message, 'ArtifactFailed');
  }
}
