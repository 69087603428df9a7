/**
 * Adapts inputs that send back what a program had read: edited objects, API requests, forms and tokens.
 * Server-generated values are replaced by the current ones; the user's changes stay.
 */
import type { ApiObject } from '../../api/object.ts';
import { editorOf, openEditors } from '../../host/index.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { Input } from '../../world/inputs/input.ts';
import { PastedValues } from './pasted-values.ts';
import type { ReplayEngine } from './replay-engine.ts';
import { requestInput } from '../../trace/goal-route.ts';

/** Matches a manifest line with a server-generated value, and captures the field. */
const serverField = new RegExp(
  '^(\\s*(?:- )?(?:uid|resourceVersion|creationTimestamp|generation|observedGeneration|nodeName|' +
    'podIP|hostIP|ip|containerID|imageID|startTime|startedAt|finishedAt|last\\w+Time)): .*$|' +
    '^(\\s*(?:- )?name: kube-api-access-)\\w+$',
);

/** The maximum distance between an old resourceVersion and the one that replaces it. */
const maxVersionDistance = 300;

export class InputAdapter {
  private readonly engine: ReplayEngine;
  /** The versions that each object has had, by uid. */
  private readonly versions = new Map<string, number[]>();
  private readonly pasted: PastedValues;

  constructor(engine: ReplayEngine) {
    this.engine = engine;
    this.pasted = new PastedValues(engine);
    engine.onEntry = (entry) => this.handleEntry(entry);
  }

  /** Returns the adapted input, or the same object if it needs no change. */
  adapt(input: Input): Input {
    if (input.type === 'goal-request') {
      const current = requestInput(input.target, this.engine.observer.cluster);
      return JSON.stringify(current) === JSON.stringify(input) ? input : current;
    }
    if (input.type === 'edited') return this.edited(input);
    return input.type === 'api' ? this.request(input) : this.pasted.adapt(input);
  }

  private handleEntry(entry: TraceEntry): void {
    const { record } = entry;
    this.pasted.handleEntry(entry);
    if (record.type !== 'write') return;
    const { uid, resourceVersion } = (record['object'] as ApiObject).metadata;
    const known = this.versions.get(uid);
    if (known === undefined) this.versions.set(uid, [Number(resourceVersion)]);
    else known.push(Number(resourceVersion));
  }

  private edited(input: Input & { readonly type: 'edited' }): Input {
    const machine = this.engine.machines.get(input.machine);
    if (machine === undefined) return input;
    const path = (editorOf(machine, input.path) ?? [...openEditors(machine)][0])?.path;
    const uid = /^ {2}uid: (\S+)$/m.exec(input.text ?? '')?.[1];
    // The object's resourceVersion may differ: one more write during boot shifts all of them.
    const version = /^ {2}resourceVersion: "\d+"$/m.exec(input.text ?? '')?.[0] ?? '';
    const isKnown =
      (uid === undefined || this.versions.has(uid)) &&
      machine.files.read(input.path)?.includes(version) !== false;
    if (path === undefined || (path === input.path && isKnown)) return input;
    const text = input.text && withCurrentServerFields(input.text, machine.files.read(path) ?? '');
    return { ...input, path, ...(text === undefined ? {} : { text }) };
  }

  private request(input: Input & { readonly type: 'api' }): Input {
    const { request } = (input.message ?? {}) as { request?: { path: string; body?: unknown } };
    const found =
      request?.body === undefined ? undefined : this.objectAt(request.path, input.cluster);
    if (found === undefined) return input;
    const text = JSON.stringify(input.message);
    const { uid } = found.metadata;
    const changed = text
      .replace(/"uid":"([\da-f-]{36})"/g, (same, id: string) =>
        this.versions.has(id) ? same : `"uid":"${uid}"`,
      )
      .replace(
        /"resourceVersion":"(\d+)"/g,
        (_, version: string) => `"resourceVersion":"${this.versionFor(uid, Number(version))}"`,
      );
    return changed === text ? input : { ...input, message: JSON.parse(changed) as unknown };
  }

  /** Returns the object at an API path such as `/api/v1/namespaces/default/pods/web`. */
  private objectAt(path: string, cluster: string | undefined): ApiObject | undefined {
    const [, namespace, plural = '', name] =
      /^\/apis?\/.*?(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/?]+)/.exec(path) ?? [];
    for (const object of this.engine.observer.cluster.forCluster(cluster).objects.values()) {
      const { kind, metadata } = object;
      const isOf = metadata.name === name && metadata.namespace === namespace;
      if (isOf && plural.startsWith(kind.toLowerCase().slice(0, -1))) return object;
    }
    return undefined;
  }

  /** Returns the object's resourceVersion that is closest to an old one. */
  private versionFor(uid: string, version: number): number {
    const known = this.versions.get(uid) ?? [];
    let nearest = version + maxVersionDistance;
    for (const one of known) {
      if (Math.abs(one - version) <= Math.abs(nearest - version)) nearest = one;
    }
    return Math.abs(nearest - version) < maxVersionDistance ? nearest : version;
  }
}

/**
 * Replaces the n-th line of each server-generated field by the one in the file that is open now.
 */
function withCurrentServerFields(edited: string, current: string): string {
  const fieldOf = (line: string) => serverField.exec(line)?.slice(1).find(Boolean);
  const lines = new Map<string, string[]>();
  for (const line of current.split('\n')) {
    const field = fieldOf(line);
    if (field !== undefined) lines.set(field, [...(lines.get(field) ?? []), line]);
  }
  return edited
    .split('\n')
    .map((line) => lines.get(fieldOf(line) ?? '')?.shift() ?? line)
    .join('\n');
}
