/**
 * The past templates of a DaemonSet or StatefulSet, kept as ControllerRevisions for `kubectl
 * rollout undo`. Upstream: pkg/controller/history/controller_history.go.
 *
 * Simplified (StatefulSets): If two templates have the same hash, their ControllerRevisions get the
 * same name. The real controller picks another name. This also applies to DaemonSets.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { ControllerRevision, LabelSelector, PodTemplateSpec } from '../../api/types.gen.ts';
import { type ReconcileView, type ApiWrite, selectorMatches } from '../client/index.ts';
import { type ClaimResult, claimObjects } from './controller-ref-manager.ts';
import { controllerReference } from './owner.ts';

/** A workload whose template has a history. */
export interface Revisable extends ApiObject {
  readonly spec: { readonly template: PodTemplateSpec; readonly revisionHistoryLimit?: number };
  readonly status?: { readonly collisionCount?: number };
}

/** The revision of the current template, and the writes that record it. */
export interface CurrentRevision {
  readonly name: string;
  /** The revision's hash: the last part of its name. */
  readonly hash: string;
  readonly number: number;
  readonly writes: readonly ApiWrite[];
}

/**
 * Returns an owner's revisions, and adopts orphaned ones that match. ControllerRevisions need the
 * `orphans` index.
 */
export function claimRevisions(
  view: ReconcileView,
  owner: ApiObject,
  selector: LabelSelector | undefined,
): ClaimResult<ControllerRevision> {
  const candidates = [
    ...view.ownedBy(owner, 'ControllerRevision'),
    ...view.of('ControllerRevision').byIndex('orphans', owner.metadata.namespace ?? ''),
  ];
  return claimObjects(owner, 'ControllerRevision', candidates, selectorMatches(selector));
}

/** How a kind of owner hashes and labels its revisions. */
export interface RevisionNaming {
  /** The label of a ControllerRevision that holds its hash. */
  readonly hashLabel: string;
  readonly hash: (owner: Revisable, data: JsonObject) => string;
}

export function ensureRevision(
  owner: Revisable,
  revisions: readonly ControllerRevision[],
  { hashLabel, hash: hashOf }: RevisionNaming,
): CurrentRevision {
  const data = { spec: { template: { ...owner.spec.template, $patch: 'replace' } } };
  const known = revisions.find((revision) => isSameData(revision.data, data));
  const newest = Math.max(0, ...revisions.map(({ revision }) => revision));
  if (known !== undefined) {
    const { labels, name } = known.metadata;
    // If an older template is used again, its revision becomes the newest.
    const isNewest = known.revision === newest;
    return {
      name,
      hash: labels?.[hashLabel] ?? '',
      number: isNewest ? newest : newest + 1,
      writes: isNewest ? [] : [renumber(known, newest + 1)],
    };
  }
  const hash = hashOf(owner, data as unknown as JsonObject);
  const name = `${owner.metadata.name}-${hash}`;
  const labels = { ...owner.spec.template.metadata?.labels, [hashLabel]: hash };
  const number = newest + 1;
  return { name, hash, number, writes: [create(owner, { name, labels, data, number })] };
}

/** Deletes the oldest revisions that are not live, beyond the owner's revisionHistoryLimit. */
export function truncateHistory(
  owner: Revisable,
  revisions: readonly ControllerRevision[],
  live: ReadonlySet<string>,
): ApiWrite[] {
  const limit = owner.spec.revisionHistoryLimit ?? 10;
  const old = revisions
    .filter(({ metadata }) => !live.has(metadata.name))
    .toSorted((a, b) => a.revision - b.revision);
  return old.slice(0, Math.max(0, old.length - limit)).map((revision): ApiWrite => ({
    verb: 'delete',
    kind: 'ControllerRevision',
    key: keyOf(revision),
    accepts: [404],
    because: ['{} keeps {} old revisions', owner.metadata.name, limit],
  }));
}

/** The template that a revision holds. */
export function templateOf({ data }: ControllerRevision): PodTemplateSpec | undefined {
  const { spec } = data as { spec?: { template?: PodTemplateSpec & { $patch?: string } } };
  if (spec?.template === undefined) return undefined;
  const { $patch: _, ...template } = spec.template;
  return template;
}

const isSameData = (a: unknown, b: unknown): boolean =>
  isDeepEqual(a, b) || canonical(a) === canonical(b);

function canonical(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  const fields = value as Readonly<Record<string, unknown>>;
  const keys = Object.keys(fields)
    .filter((key) => fields[key] !== undefined && fields[key] !== null)
    .sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonical(fields[key])}`).join(',')}}`;
}

interface Draft {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly data: object;
  readonly number: number;
}

function create(owner: Revisable, { name, labels, data, number }: Draft): ApiWrite {
  const { namespace, annotations } = owner.metadata;
  return {
    verb: 'create',
    kind: 'ControllerRevision',
    key: `${namespace}/${name}`,
    body: {
      apiVersion: 'apps/v1',
      kind: 'ControllerRevision',
      metadata: {
        name,
        namespace,
        labels,
        ownerReferences: [controllerReference(owner)],
        ...(annotations === undefined ? {} : { annotations }),
      },
      data,
      revision: number,
    },
    accepts: [409],
    because: ['{} has a template that its history does not know', owner.metadata.name],
  };
}

const renumber = (revision: ControllerRevision, number: number): ApiWrite => ({
  verb: 'patch',
  kind: 'ControllerRevision',
  key: keyOf(revision),
  body: { revision: number },
  because: ['{} is used again', revision.metadata.name],
});
