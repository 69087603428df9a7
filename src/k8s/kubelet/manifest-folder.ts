/**
 * Watches the directory of static Pod manifests. A change is noticed at once (inotify). If a
 * manifest becomes invalid, its Pod is stopped only at the next full listing, every 20 s. Upstream:
 * pkg/kubelet/config/file.go, file_linux.go.
 */
import { goQuote } from '../../lib/go/text.ts';
import { keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import type { PodWorker } from './pod-worker.ts';
import { readStaticPods } from './static-pods.ts';
import { podRequests } from '../../api/kinds/pod/queries.ts';
import { allocatableOf } from './node-resources.ts';

interface ManifestContext extends NodeContext {
  readonly workers: ReadonlyMap<string, PodWorker>;
  /** Starts a worker for a Pod. */
  startPodWorker(pod: Pod, isStatic: true, eviction: undefined): void;
  /** Stops a static Pod whose manifest was removed or changed. */
  stopStaticPod(worker: PodWorker): void;
}

export class ManifestFolder {
  private readonly kubelet: ManifestContext;
  private readonly path: string | undefined;
  private urlPods: readonly Pod[] = [];
  /** File → uid of the Pod that was last read there. */
  private readonly known = new Map<string, string>();
  private soon: number | undefined;
  private list: number | undefined;

  constructor(kubelet: ManifestContext, path: string | undefined) {
    this.kubelet = kubelet;
    this.path = path;
  }

  /** Starts watching. Returns a function that stops it. */
  start(): () => void {
    this.read(true);
    return this.kubelet.machine.files.watch((path) => {
      if (this.path !== undefined && path.startsWith(this.path)) this.readSoon();
    });
  }

  /** Sets the Pods of `staticPodURL`, which run beside those of the directory. */
  setUrlPods(pods: readonly Pod[]): void {
    this.urlPods = pods;
    this.read(false);
  }

  /** Reads the directory after a short delay, so that half-written files are complete. */
  readSoon(): void {
    this.soon ??= this.kubelet.timers.after(100, 'read manifests', () => {
      this.soon = undefined;
      this.read(false);
    });
  }

  /**
   * @param isList whether this is a full listing, which also stops the Pods of invalid manifests.
   */
  private read(isList: boolean): void {
    const { kubelet, known, path } = this;
    const { pods, problems, refused } = readStaticPods(
      kubelet.machine,
      path,
      kubelet.config,
      kubelet.workers,
    );
    const wanted = new Set(this.urlPods.map(({ metadata }) => metadata.uid));
    for (const [file, { metadata }] of pods) {
      known.set(file, metadata.uid);
      wanted.add(metadata.uid);
    }
    for (const [file, problem] of [...problems, ...refused]) {
      if (!isList) wanted.add(known.get(file) ?? '');
      const error = goQuote(
        refused.get(file) ?? `${file}: couldn't parse as pod(${problem}), please check config file`,
      );
      kubelet.log(
        'E',
        'file.go:187',
        `"Could not process manifest file" err=${error} path="${file}"`,
      );
    }
    if (problems.size + refused.size > 0) this.listLater();
    for (const worker of kubelet.workers.values()) {
      if (worker.isStatic && !wanted.has(worker.uid)) kubelet.stopStaticPod(worker);
    }
    for (const pod of [...pods.values(), ...this.urlPods]) {
      const isKnown = kubelet.workers.has(pod.metadata.uid);
      if (!isKnown && !this.isBlocked(keyOf(pod)) && this.fits(pod))
        kubelet.startPodWorker(pod, true, undefined);
    }
  }

  /** Whether the Pod would fit if all other Pods were preempted. If not, this is only logged. */
  private fits(pod: Pod): boolean {
    const { kubelet } = this;
    const allocatable: Readonly<Record<string, number>> = allocatableOf(kubelet);
    const requests: Readonly<Record<string, number>> = podRequests(pod);
    const name = ['cpu', 'memory'].find((one) => (requests[one] ?? 0) > (allocatable[one] ?? 0));
    if (name === undefined) return true;
    const problem =
      'preemption: error finding a set of pods to preempt: no set of running pods found to reclaim ' +
      `resources: [(res: ${name}, q: ${(requests[name] ?? 0) - (allocatable[name] ?? 0)}), ]`;
    const message =
      'Failed to admit pod, unexpected error while attempting to recover from admission failure';
    kubelet.log('I', 'predicate.go:184', `"${message}" pod="${keyOf(pod)}" err="${problem}"`);
    return false;
  }

  private listLater(): void {
    const { timers, machine, process } = this.kubelet;
    const period = timing.fileCheckFrequency;
    const age = machine.site.now - process.startedAt;
    this.list ??= timers.after(period - (age % period), 'list manifests', () => {
      this.list = undefined;
      this.read(true);
    });
  }

  /** An edited manifest is a new Pod with the same name, which waits until the old one is gone. */
  private isBlocked(key: string): boolean {
    return [...this.kubelet.workers.values()].some(
      (worker: PodWorker) => worker.isStatic && keyOf(worker.pod) === key,
    );
  }
}
