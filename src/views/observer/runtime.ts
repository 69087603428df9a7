/** Tracks what the container runtimes really do: sandboxes, containers and image pulls. */
import type { ListeningReport } from '../../host/net/namespace.ts';
import type { Ms } from '../../kernel/index.ts';
import type { ContainerRecord, PullRecord, SandboxRecord } from '../../trace/records.ts';
import type { PullFacts, RuntimeFacts } from './pod-view.ts';

export class RuntimeObserver {
  /** By the Pod's uid. */
  private readonly pods = new Map<string, RuntimeFacts>();
  /** The uid of each sandbox's Pod. */
  private readonly sandboxes = new Map<string, string>();
  private readonly pulls = new Map<string, PullFacts>();

  get isPulling(): boolean {
    return this.pulls.size > 0;
  }

  get(uid: string): RuntimeFacts | undefined {
    return this.pods.get(uid);
  }

  pullOf(machine: string, image: string): PullFacts | undefined {
    return this.pulls.get(pullKey(machine, image));
  }

  /** Returns the uid of a sandbox's Pod. */
  podIn(sandbox: string): string | undefined {
    return this.sandboxes.get(sandbox);
  }

  /** Records a sandbox's open ports. Returns the uids of the Pods that changed. */
  listen({ sandbox, ports, loopbackPorts, hasFallback = false }: ListeningReport): string[] {
    const uid = this.podIn(sandbox) ?? '';
    const facts = this.pods.get(uid);
    if (facts === undefined) return [];
    facts.listening = ports;
    facts.hasFallback = hasFallback;
    facts.loopbackPorts = loopbackPorts;
    return [uid];
  }

  /** Records the state of a sandbox or a container. Returns false if the record is ignored. */
  take(at: Ms, record: SandboxRecord | ContainerRecord): boolean {
    const { uid, state, attempt } = record;
    const facts: RuntimeFacts = this.pods.get(uid) ?? {
      pausePid: 0,
      ip: '',
      containers: new Map(),
    };
    this.pods.set(uid, facts);
    if (record.type === 'sandbox') {
      facts.pausePid = state === 'ready' ? record.pid : 0;
      facts.ip = state === 'ready' ? record.ip : '';
      if (facts.listening && state !== 'ready') facts.listening = [];
      this.sandboxes.delete(facts.sandbox ?? '');
      this.sandboxes.set(record.id, uid);
      facts.sandbox = record.id;
      return true;
    }
    const { name, image, dueAt, isStandIn = false } = record;
    // Ignore the removal of an earlier attempt.
    if ((facts.containers.get(name)?.attempt ?? 0) > attempt) return false;
    facts.containers.set(name, { state, attempt, image, dueAt, since: at, isStandIn });
    return true;
  }

  pull({ machine, image, state, startedAt, dueAt }: PullRecord): void {
    const key = pullKey(machine, image);
    if (state === 'done' || state === 'failed') this.pulls.delete(key);
    else this.pulls.set(key, { since: startedAt, until: dueAt });
  }

  /** Forgets a Pod that has neither a ready sandbox nor a container left. */
  forgetIfRemoved(uid: string): void {
    const facts = this.pods.get(uid);
    const states = [...(facts?.containers.values() ?? [])].map(({ state }) => state);
    if (facts?.pausePid === 0 && states.every((state) => state === 'removed')) this.forget(uid);
  }

  forget(uid: string): void {
    this.sandboxes.delete(this.pods.get(uid)?.sandbox ?? '');
    this.pods.delete(uid);
  }
}

const pullKey = (machine: string, image: string): string => `${machine} ${normalizeImage(image)}`;

/** Normalizes an image reference, so that a Pod's image can be matched with a pull. */
export function normalizeImage(image: string): string {
  const short = image.replace(/^docker\.io\/(library\/)?/, '');
  return /:[^/]*$|@/.test(short) ? short : `${short}:latest`;
}
