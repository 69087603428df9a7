/**
 * The kubelet: runs the Pods that are bound to its node and reports their status. Where the real
 * one has many goroutines, this one reacts to events: Pods come from the API and from manifests,
 * and container changes from the runtime (noticed once a second, as the PLEG does). Upstream:
 * pkg/kubelet/kubelet.go, pkg/kubelet/pleg/generic.go, pkg/kubelet/config.
 *
 * Simplified (Nodes; note devicePlugins): The kubelet has no device plugins (so no GPUs), creates no cgroups, and
 * cannot checkpoint containers.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { keyOf } from '../../api/object.ts';
import type {
  Container as ContainerSpec,
  Node,
  PersistentVolumeClaim,
  Pod,
} from '../../api/types.gen.ts';
import type { Machine, Process } from '../../host/index.ts';
import { type Container, type ContainerRuntime, runtimeOf } from '../../host/runtime/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { assert, type Coroutine } from '../../kernel/index.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import type { Credential } from '../client/wire.ts';
import { ApiClient } from '../client/api-client.ts';
import { type EventDraft, EventRecorder } from '../client/event-recorder.ts';
import { type Informer, InformerFactory } from '../client/informer.ts';
import { klog } from '../client/klog.ts';
import { resources } from '../client/resources.ts';
import { userAgentOf } from '../../lib/kubernetes/builds.ts';
import { admissionProblem, sysctlProblem } from './admission.ts';
import { type DaemonTimerEvent, DaemonTimers } from './daemon-timers.ts';
import { BackOff } from './back-off.ts';
import { mayLackSecrets, shareServices, syncOnStandIn } from './stand-ins.ts';
import { startCertificateRotation } from './bootstrap.ts';
import { stopPodsWithoutCgroup } from './cgroup-driver.ts';
import { gatesChanged } from './conditions.ts';
import { type KubeletConfig, timing } from './config.ts';
import { CsiVolumeManager } from './csi/volume-manager.ts';
import type { EnvironmentInputs } from './environment.ts';
import { findContainer, events } from './events.ts';
import { EvictionManager, isCritical } from './eviction.ts';
import { ImageManager } from './image-manager.ts';
import { ManifestFolder } from './manifest-folder.ts';
import { MirrorPods } from './mirror-pods.ts';
import { NodeStatusReporter } from './node-status-reporter.ts';
import { allocatableOf } from './node-resources.ts';
import { hostIpOf, type NodeStatusInputs, nodeLabels } from './node-status.ts';
import { ObjectReader } from './object-reader.ts';
import { type PendingResize, resizeProblem, memoryUsageProblem } from './resize.ts';
import { type Eviction, PodWorker } from './pod-worker.ts';
import { PodQueue } from './pod-queue.ts';
import { reportPodSettings } from './pod-settings.ts';
import { type ProbeFailure, ProbeManager } from './prober.ts';
import { watchSystemOoms } from './oom-watcher.ts';
import { KubeletServer } from './server.ts';
import { RuntimeHealth } from './runtime-health.ts';
import { ServiceEnvironment } from './service-environment.ts';
import { isMirror } from './static-pods.ts';
import { StatusManager } from './status-manager.ts';
import { runTask, type Task } from './task.ts';
import { PodDisk } from './volumes.ts';
import { pollManifestUrl } from './manifest-url.ts';
import { allocateCpus, releaseCpus } from './cpu-manager.ts';

export class Kubelet {
  readonly process: Process;
  readonly machine: Machine;
  readonly config: KubeletConfig;
  readonly runtime: ContainerRuntime;
  readonly timers: DaemonTimers;
  readonly queue: PodQueue;
  readonly images: ImageManager;
  readonly restartBackOff: BackOff;
  readonly probes: ProbeManager;
  readonly disk: PodDisk;
  readonly csi: CsiVolumeManager | undefined;
  readonly statuses: StatusManager;
  readonly health: RuntimeHealth;
  private readonly evictions: EvictionManager;
  /** By uid. */
  readonly workers = new Map<string, PodWorker>();
  private readonly client: ApiClient | undefined;
  private readonly recorder: EventRecorder | undefined;
  private readonly reporter: NodeStatusReporter | undefined;
  readonly reader: ObjectReader;
  readonly mirrors: MirrorPods;
  private readonly tasks = new Set<Task>();
  private readonly stops: (() => void)[] = [];
  private readonly changedPods = new Set<string>();
  private services: ServiceEnvironment | undefined;
  private pods: Informer<Pod> | undefined;
  /** Watches the kubelet's own Node, whose labels are used for admission. */
  private nodes: Informer<Node> | undefined;
  private manifests: ManifestFolder | undefined;
  /** Until `staticPodURL` has answered, a Pod without a worker may be one of its Pods. */
  private awaitsUrl = false;
  /** The kubelet's newest certificate. */
  private credential: KubeletConfig['credential'];
  private relist: number | undefined;

  constructor(process: Process, config: KubeletConfig) {
    this.process = process;
    this.machine = process.machine;
    this.config = config;
    const runtime = runtimeOf(process.machine);
    assert(runtime, `${process.machine.name} has a container runtime`);
    this.runtime = runtime;
    this.timers = new DaemonTimers(process);
    this.queue = new PodQueue(this.machine.site);
    this.images = new ImageManager(runtime, config.maxParallelImagePulls, config.version);
    this.restartBackOff = new BackOff(config.maxRestartBackOffMs);
    this.health = new RuntimeHealth(this);
    this.evictions = new EvictionManager(this);
    this.probes = new ProbeManager(this);
    if (config.server !== undefined) {
      const userAgent = userAgentOf('kubelet', config.version);
      const { server, trust } = config;
      const credential = () => this.credential ?? config.credential;
      this.client = new ApiClient(process, {
        server,
        credential,
        trust,
        userAgent,
        qps: 50,
        burst: 100,
      });
      const events = this.client.with({ qps: 50, burst: 100 });
      this.recorder = new EventRecorder(events, { component: 'kubelet', host: config.nodeName });
      const heartbeats = this.client.with({ qps: 5, burst: 10 });
      this.reporter = new NodeStatusReporter(this, heartbeats);
    }
    this.mirrors = new MirrorPods(this, this.client);
    this.reader = new ObjectReader(this.client);
    this.csi = this.client && new CsiVolumeManager(this, this.client);
    this.disk = new PodDisk(this.machine, this.client, this.csi);
    this.statuses = new StatusManager(this.client, this.timers);
  }

  start(): void {
    const { runtime, config } = this;
    this.log('I', 'server.go:530', `"Kubelet version" kubeletVersion="${config.version}"`);
    this.log('I', 'kubelet.go:2446', '"Starting kubelet main sync loop"');
    this.queue.start();
    this.stops.push(runtime.onChange((uid) => this.onContainerChange(uid)));
    this.stops.push(
      runtime.onUp(() => this.onRuntimeStateChange()),
      this.health.start(),
      syncOnStandIn(this, this.workers),
    );
    if (!new KubeletServer(this, this.client).start()) return;
    this.evictions.start(this.disk.files);
    watchSystemOoms(this.process, (draft) => this.recordNodeEvent(draft));
    this.run(stopPodsWithoutCgroup(runtime, config.cgroupDriver, this.timers), () => undefined);
    const { staticPodUrl: url } = config;
    if (config.staticPodPath !== undefined || url !== undefined) {
      this.manifests = new ManifestFolder(this, config.staticPodPath);
      this.stops.push(this.manifests.start());
    }
    this.awaitsUrl = url !== undefined;
    if (url !== undefined)
      this.run(
        pollManifestUrl(this, url, (pods) => this.handleUrlPods(pods)),
        () => undefined,
      );
    if (this.client === undefined) return;
    this.reporter?.start();
    this.watchApi(this.client);
  }

  /** Switches to the kubelet's client certificate, which it may not have had at first. */
  useCredential(credential: Credential | undefined): void {
    this.credential = credential;
  }

  /**
   * Logs the error as well as recording it: if control plane Pods fail, no Event can be written.
   */
  sandboxFailed(pod: Pod, error: string): void {
    const fields = `err=${JSON.stringify(error)} pod="${keyOf(pod)}"`;
    this.log('E', 'kuberuntime_sandbox.go:70', `"Failed to create sandbox for pod" ${fields}`);
    this.recordEvent(pod, events.sandboxFailed(error));
  }

  /** Stops the kubelet's work when its process ends. Pods keep running. */
  stop(): void {
    this.queue.stop();
    for (const stop of this.stops) stop();
    for (const worker of this.workers.values()) worker.stop();
    for (const task of this.tasks) task.cancel();
    this.probes.stopAll();
    this.reporter?.stop();
    this.pods?.stop();
    this.nodes?.stop();
    this.services?.stop();
  }

  receive(event: DaemonTimerEvent): void {
    this.timers.receive(event);
  }

  /** Runs a coroutine that ends with the kubelet. @param begun as in `runTask`. */
  run<R>(coroutine: Coroutine<R>, ended: (result: R) => void, begun?: (task: Task) => void): Task {
    let own: Task | undefined;
    return runTask(
      coroutine,
      (result: R) => {
        if (own !== undefined) this.tasks.delete(own);
        ended(result);
      },
      (task) => {
        own = task;
        this.tasks.add(task);
        begun?.(task);
      },
    );
  }

  /**
   * Writes a line to the kubelet's log.
   * @param location such as `kubelet.go:2450`.
   */
  log(severity: 'I' | 'W' | 'E', location: string, message: string): void {
    klog(this.process, severity, location, message);
  }

  /** Writes an Event about a Pod (about its mirror, if it is a static one). */
  recordEvent(pod: Pod, draft: EventDraft): void {
    this.recorder?.record({ ...pod, apiVersion: 'v1', kind: 'Pod' }, draft);
  }

  recordClaimEvent(claim: PersistentVolumeClaim, draft: EventDraft): void {
    this.recorder?.record(claim, draft);
  }

  /** Writes an Event about the node. */
  recordNodeEvent(draft: EventDraft): void {
    const { nodeName } = this.config;
    this.recorder?.recordAbout({ kind: 'Node', name: nodeName, uid: nodeName }, draft);
  }

  /** Triggers a sync of a Pod. */
  update(uid: string): void {
    this.workers.get(uid)?.update();
  }

  /** The container's part of its Pod's spec. */
  specOf(container: Container): ContainerSpec | undefined {
    const pod = this.workers.get(container.sandbox.config.uid)?.pod;
    return pod === undefined ? undefined : findContainer(pod, container.config.name);
  }

  /** Why Pods without hostNetwork cannot start; undefined if they can. */
  get networkProblem(): string | undefined {
    const { problem } = this.runtime.networks;
    return problem === undefined
      ? undefined
      : 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady ' +
          `message:Network plugin returns error: ${problem}`;
  }

  get nodeStatusInputs(): NodeStatusInputs {
    const { config, machine, runtime } = this;
    const problem = this.health.problem ?? this.networkProblem;
    return { config, machine, runtime, problem, pressures: this.evictions.conditions };
  }

  onPressureChanged(): void {
    this.reporter?.refresh();
  }

  /** The API's Node, once it is registered and the Pods that are bound to it are known. */
  get knownNode(): Node | undefined {
    return this.pods?.hasSynced ? this.reporter?.node : undefined;
  }

  /** The Node as the kubelet's watch has it. Undefined after its deletion. */
  get watchedNode(): Node | undefined {
    return this.nodes?.store.get(this.config.nodeName);
  }

  environmentInputs(pod: Pod, podIp: string): EnvironmentInputs {
    return {
      nodeName: this.config.nodeName,
      hostIp: hostIpOf(this),
      podIp,
      services: this.services?.variablesFor(pod) ?? {},
      allocatable: allocatableOf(this),
      areSecretsOptional: mayLackSecrets(this, pod),
      readFile: (path) => this.machine.files.read(path),
      configMap: (namespace, name) => this.reader.configMap(namespace, name),
      secret: (namespace, name) => this.reader.secret(namespace, name),
    };
  }

  /** Creates the mirror Pods and starts renewing certificates, once the Node is registered. */
  nodeRegistered(): void {
    if (this.client !== undefined) startCertificateRotation(this, this.client);
    for (const worker of this.workers.values()) if (worker.isStatic) this.mirrors.ensure(worker);
    this.waitForNetwork();
  }

  /** Called by a Pod worker when its Pod has terminated and is cleaned up. */
  onPodFinished(worker: PodWorker): void {
    const { uid } = worker;
    this.statuses.finish(uid);
    this.restartBackOff.drop(uid);
    this.images.backOff.drop(uid);
    this.csi?.release((other) => other === uid);
    this.disk.removeEmptyDirs(uid);
    // An evicted Pod keeps only its status: its containers and their logs are deleted.
    if (worker.eviction?.reason === 'Evicted')
      for (const { id } of this.runtime.recordsOf(uid).sandboxes) this.runtime.removePodSandbox(id);
    this.evictions.onPodFinished(worker);
    reportPodSettings(this, worker.pod, false);
    if (worker.isStatic || !this.isKnown(worker.pod)) this.forget(worker);
    // A new static Pod with the same name may be waiting for this one to finish.
    if (worker.isStatic) this.manifests?.readSoon();
  }

  traceBackOff(pod: Pod, name: string, dueAt: number, delayMs: number): void {
    this.tracePod(pod, { type: 'back-off', name, dueAt, delayMs });
  }

  traceProbe(pod: Pod, name: string, probe: string, failure?: ProbeFailure): void {
    const isSuccess = failure === undefined;
    const { machine } = this;
    const { metadata } = pod;
    // Not through `tracePod`, because a spread would cost more than the probe's request.
    const record = {
      type: 'probe',
      name,
      probe: probe.toLowerCase(),
      isSuccess,
      machine: machine.name,
      pod: `${metadata.namespace ?? ''}/${metadata.name}`,
      uid: metadata.uid,
    };
    machine.site.trace(isSuccess ? record : { ...record, failure });
  }

  /** Returns the worker of the Pod with this name. */
  findPod(namespace: string, name: string): PodWorker | undefined {
    for (const worker of this.workers.values()) {
      const { metadata } = worker.pod;
      if (metadata.name === name && (metadata.namespace ?? 'default') === namespace) return worker;
    }
    return undefined;
  }

  private tracePod(
    pod: Pod,
    record: { readonly type: string; readonly [field: string]: unknown },
  ): void {
    const { name, namespace = '', uid } = pod.metadata;
    this.machine.site.trace({
      ...record,
      machine: this.machine.name,
      pod: `${namespace}/${name}`,
      uid,
    });
  }

  private watchApi(client: ApiClient): void {
    const factory = new InformerFactory(client);
    const selection = { fieldSelector: `spec.nodeName=${this.config.nodeName}` };
    const pods = factory.select(resources.Pod, selection) as unknown as Informer<Pod>;
    this.pods = pods;
    const ownNode = { fieldSelector: `metadata.name=${this.config.nodeName}` };
    this.nodes = factory.select(resources.Node, ownNode) as unknown as Informer<Node>;
    this.nodes.on({ updated: (node, old) => this.csi?.onNodeUpdate(node, old) });
    this.nodes.start();
    // Pods start only when their Services are known: the environment depends on them.
    this.services = new ServiceEnvironment(factory.of('Service'));
    shareServices(this, factory.of('Service'));
    this.services.start(() => {
      // Changes from the API are queued while the runtime is down.
      pods.on({
        added: (pod) => this.health.whenHealthy(() => this.handlePodAddition(pod)),
        updated: (pod, old) => this.health.whenHealthy(() => this.handlePodUpdate(pod, old)),
        deleted: (pod) => this.health.whenHealthy(() => this.handlePodRemoval(pod)),
        replaced: () => this.health.whenHealthy(() => this.handlePodList()),
      });
      pods.start();
    });
  }

  private handlePodAddition(pod: Pod): void {
    if (isMirror(pod)) return this.mirrors.onMirrorUpdate(pod);
    const known = this.workers.get(pod.metadata.uid);
    if (known !== undefined) return known.setPod(pod, false);
    this.reader.refreshFor(pod);
    const problem = this.checkAdmission(pod);
    this.noteSimplifications(pod, problem);
    this.startPodWorker(pod, false, problem);
  }

  /**
   * Simplified (Nodes; note criticalPreemption): The kubelet does not evict Pods to admit a critical Pod.
   * Only the scheduler preempts.
   *
   * Simplified (Pods; note gracePeriodRestart): A restart of the kubelet does not begin a terminating Pod's
   * grace period again.
   */
  private noteSimplifications(pod: Pod, problem: Eviction | undefined): void {
    if (problem?.reason.startsWith('OutOf') && isCritical(pod))
      showNote(this.machine, 'criticalPreemption');
    const { containers } = this.runtime.recordsOf(pod.metadata.uid);
    if (containers.some(({ killDueAt }) => killDueAt !== undefined))
      showNote(this.machine, 'gracePeriodRestart');
  }

  private handlePodUpdate(pod: Pod, old: Pod): void {
    if (isMirror(pod)) return this.mirrors.onMirrorUpdate(pod);
    const worker = this.workers.get(pod.metadata.uid);
    if (worker === undefined) return this.handlePodAddition(pod);
    const isChanged =
      !isDeepEqual(old.spec, pod.spec) ||
      !isDeepEqual(old.metadata.labels, pod.metadata.labels) ||
      !isDeepEqual(old.metadata.annotations, pod.metadata.annotations) ||
      gatesChanged(pod, old);
    if (isChanged && !worker.isTerminating) reportPodSettings(this, pod);
    worker.setPod(pod, isChanged);
    this.statuses.observe(pod.metadata.uid, pod);
  }

  private handlePodRemoval(pod: Pod): void {
    if (isMirror(pod)) return this.mirrors.onMirrorDeleted(pod);
    const worker = this.workers.get(pod.metadata.uid);
    if (worker === undefined) return;
    if (worker.isFinished) this.forget(worker);
    else worker.terminate();
  }

  private handleUrlPods(pods: readonly Pod[] | undefined): void {
    if (pods !== undefined) this.manifests?.setUrlPods(pods);
    const isListDue = this.awaitsUrl && this.pods?.hasSynced;
    this.awaitsUrl = false;
    if (isListDue) this.health.whenHealthy(() => this.handlePodList());
  }

  /** After a list, removes the sandboxes of Pods that are no longer bound to this node. */
  private handlePodList(): void {
    if (this.awaitsUrl) return;
    for (const worker of this.workers.values()) if (worker.isStatic) this.mirrors.ensure(worker);
    this.csi?.onPodList((uid) => this.workers.has(uid));
    for (const uid of this.runtime.podUids) {
      if (!this.workers.has(uid)) this.removeOrphan(uid);
    }
  }

  private removeOrphan(uid: string): void {
    for (const { id } of this.runtime.recordsOf(uid).sandboxes) {
      this.runtime.stopPodSandbox(id, () => this.runtime.removePodSandbox(id));
    }
    this.disk.remove(uid);
  }

  /** Starts a worker for a Pod. */
  startPodWorker(pod: Pod, isStatic: boolean, eviction: Eviction | undefined): void {
    assert(!this.workers.has(pod.metadata.uid), 'a Pod has one worker:', pod.metadata.name);
    if (eviction !== undefined) {
      this.recordEvent(pod, events.warning(eviction.reason, eviction.message));
    }
    const rejected =
      eviction === undefined
        ? undefined
        : { reason: eviction.reason, message: `Pod was rejected: ${eviction.message}` };
    const worker = new PodWorker(this, pod, isStatic, rejected);
    this.workers.set(pod.metadata.uid, worker);
    this.evictions.watch(pod);
    if (rejected === undefined) reportPodSettings(this, pod);
    worker.start();
  }

  /** Returns why a new Pod is rejected. Pods that already run here are not checked again. */
  private checkAdmission(pod: Pod): Eviction | undefined {
    const { uid, deletionTimestamp } = pod.metadata;
    const isNew = this.runtime.recordsOf(uid).sandboxes.length === 0;
    if (
      !isNew ||
      deletionTimestamp !== undefined ||
      (pod.status?.phase ?? 'Pending') !== 'Pending'
    ) {
      return undefined;
    }
    const others = [...this.workers.values()]
      .filter((worker) => worker.eviction === undefined && !worker.isFinished)
      .map((worker) => worker.pod);
    const node = this.watchedNode ?? this.reporter?.node;
    return (
      this.evictions.admit(pod) ??
      sysctlProblem(pod, this.config.allowedUnsafeSysctls) ??
      admissionProblem(pod, others, allocatableOf(this), node ?? this.ownNode()) ??
      this.admitCpus(pod)
    );
  }

  private admitCpus(pod: Pod): Eviction | undefined {
    // After a restart, a running Pod may have no worker yet.
    releaseCpus(
      this,
      (uid) => this.workers.get(uid)?.isFinished ?? !this.runtime.podUids.includes(uid),
    );
    const problem = allocateCpus(this, pod);
    if (problem === undefined) return undefined;
    const message = `Allocate failed due to ${problem}, which is unexpected`;
    return { reason: 'UnexpectedAdmissionError', message };
  }

  /** Returns why a Pod cannot be resized now, or undefined if it can. */
  resizeProblemOf(pod: Pod): PendingResize | undefined {
    const others = [...this.workers.values()].filter(
      (worker) =>
        worker.uid !== pod.metadata.uid && worker.eviction === undefined && !worker.isFinished,
    );
    const problem = resizeProblem(
      pod,
      others.map((worker) => worker.pod),
      allocatableOf(this),
    );
    if (!releaseHas(this.config.version, 'resizeLowersMemory')) return problem;
    return problem ?? memoryUsageProblem(pod, this.runtime.recordsOf(pod.metadata.uid).containers);
  }

  /** Returns a stand-in for the Node before it is registered. */
  private ownNode(): Node {
    const metadata = { name: this.config.nodeName, labels: nodeLabels(this.config) };
    return { apiVersion: 'v1', kind: 'Node', metadata, spec: {} } as unknown as Node;
  }

  private isKnown(pod: Pod): boolean {
    return this.pods?.store.get(keyOf(pod))?.metadata.uid === pod.metadata.uid;
  }

  private forget(worker: PodWorker): void {
    const { uid } = worker;
    if (this.workers.get(uid) === worker) this.workers.delete(uid);
    worker.stop();
    this.statuses.forget(uid);
    releaseCpus(this, (other) => other === uid);
    for (const { id } of this.runtime.recordsOf(uid).sandboxes) this.runtime.removePodSandbox(id);
    this.disk.remove(uid);
    this.changedPods.delete(uid);
  }

  /** Stops a static Pod whose manifest was removed or changed. */
  stopStaticPod(worker: PodWorker): void {
    if (worker.isTerminating) return;
    worker.terminate();
    this.mirrors.drop(worker.pod);
  }

  /** When the runtime comes back, processes the container changes that happened meanwhile. */
  private onRuntimeStateChange(): void {
    if (this.runtime.isUp && this.changedPods.size > 0) this.relistSoon();
  }

  private onContainerChange(uid: string): void {
    this.changedPods.add(uid);
    this.relistSoon();
  }

  /** The PLEG: changes are noticed at the next full second of the kubelet's uptime. */
  private relistSoon(): void {
    if (this.relist !== undefined) return;
    const period = timing.genericPlegRelistPeriod;
    const age = this.machine.site.now - this.process.startedAt;
    this.relist = this.timers.after(period - (age % period), 'relist', () => {
      this.relist = undefined;
      if (!this.runtime.isUp) return;
      const changed = [...this.changedPods];
      this.changedPods.clear();
      for (const pod of changed) this.update(pod);
      this.evictions.check();
    });
  }

  /** Polls the runtime every five seconds until the network plugin is ready. */
  private waitForNetwork(): void {
    if (this.networkProblem === undefined) return this.reporter?.refresh();
    this.timers.after(5_000, 'runtime status', () => this.waitForNetwork());
  }
}
