/**
 * The folder of manifests: what lies there runs. A change is seen at once (inotify); a file that
 * cannot be read any more costs its Pod's life only when the whole folder is listed, every 20 s.
 * Upstream: pkg/kubelet/config/file.go, file_linux.go.
 */
import { goQuote } from '../../lib/go/text.ts';
import { keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import type { PodWorker } from './pod-worker.ts';
import { readStaticPods } from './static-pods.ts';
import { podRequests } from '../../api/kinds/pod/facts.ts';
import { allocatableOf } from './node-status.ts';

interface ManifestContext extends NodeContext {
  readonly workers: ReadonlyMap<string, PodWorker>;
  /** Gives a Pod a worker of its own. */
  begin(pod: Pod, isStatic: true, eviction: undefined): void;
  /** Its manifest is no more, or another. */
  endStatic(worker: PodWorker): void;
}

export class ManifestFolder {
  private readonly kubelet: ManifestContext;
  private readonly path: string;
  /** File → uid of the Pod that was last read there. */
  private readonly known = new Map<string, string>();
  private soon: number | undefined;
  private list: number | undefined;

  constructor(kubelet: ManifestContext, path: string) {
    this.kubelet = kubelet;
    this.path = path;
  }

  /** Returns the way to stop it. */
  start(): () => void {
    this.read(true);
    return this.kubelet.machine.files.watch((path) => {
      if (path.startsWith(this.path)) this.lookSoon();
    });
  }

  /** Half-written files are read a moment later. */
  lookSoon(): void {
    this.soon ??= this.kubelet.alarms.after(100, 'read manifests', () => {
      this.soon = undefined;
      this.read(false);
    });
  }

  /** @param isList what is broken is no Pod any more; else it is one for a while yet. */
  private read(isList: boolean): void {
    const { kubelet, known, path } = this;
    const { pods, problems } = readStaticPods(kubelet.machine, path, kubelet.config.nodeName);
    const wanted = new Set<string>();
    for (const [file, { metadata }] of pods) {
      known.set(file, metadata.uid);
      wanted.add(metadata.uid);
    }
    for (const [file, problem] of problems) {
      if (!isList) wanted.add(known.get(file) ?? '');
      const error = goQuote(`${file}: couldn't parse as pod(${problem}), please check config file`);
      kubelet.log(
        'E',
        'file.go:187',
        `"Could not process manifest file" err=${error} path="${file}"`,
      );
    }
    if (problems.size > 0) this.listLater();
    for (const worker of kubelet.workers.values()) {
      if (worker.isStatic && !wanted.has(worker.uid)) kubelet.endStatic(worker);
    }
    for (const pod of pods.values()) {
      const isKnown = kubelet.workers.has(pod.metadata.uid);
      if (!isKnown && !this.isBlocked(keyOf(pod)) && this.fits(pod))
        kubelet.begin(pod, true, undefined);
    }
  }

  /** Other Pods would have to make room for it. If even that is not enough, only the journal tells. */
  private fits(pod: Pod): boolean {
    const { kubelet } = this;
    const room: Readonly<Record<string, number>> = allocatableOf(kubelet);
    const asked: Readonly<Record<string, number>> = podRequests(pod);
    const name = ['cpu', 'memory'].find((one) => (asked[one] ?? 0) > (room[one] ?? 0));
    if (name === undefined) return true;
    const problem =
      'preemption: error finding a set of pods to preempt: no set of running pods found to reclaim ' +
      `resources: [(res: ${name}, q: ${(asked[name] ?? 0) - (room[name] ?? 0)}), ]`;
    const message =
      'Failed to admit pod, unexpected error while attempting to recover from admission failure';
    kubelet.log('I', 'predicate.go:184', `"${message}" pod="${keyOf(pod)}" err="${problem}"`);
    return false;
  }

  private listLater(): void {
    const { alarms, machine, process } = this.kubelet;
    const period = timing.fileCheckFrequency;
    const age = machine.site.now - process.startedAt;
    this.list ??= alarms.after(period - (age % period), 'list manifests', () => {
      this.list = undefined;
      this.read(true);
    });
  }

  /** An edited manifest is another Pod of the same name: it waits until the old one is gone. */
  private isBlocked(key: string): boolean {
    return [...this.kubelet.workers.values()].some(
      (worker: PodWorker) => worker.isStatic && keyOf(worker.pod) === key,
    );
  }
}
