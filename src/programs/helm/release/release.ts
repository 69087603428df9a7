/**
 * A revision of a release, in the JSON form that Helm stores, and its encoding in a Secret. Follows
 * helm/helm pkg/release/v1 and pkg/storage/driver/util.go.
 */
import { gzipSync } from 'fflate';
import { bytesOf, textOf } from '../../../kernel/bytes.ts';
import { bytesOfBase64, decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import { type JsonObject, isObject } from '../../../lib/json.ts';
import { gunzip } from '../chart/archive.ts';
import { structJson } from '../output.ts';

export type ReleaseStatus =
  | 'deployed'
  | 'failed'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback'
  | 'superseded'
  | 'uninstalling'
  | 'uninstalled';

export interface ReleaseInfo {
  readonly first_deployed?: string | undefined;
  readonly last_deployed?: string;
  deleted?: string;
  description?: string;
  status: ReleaseStatus;
  readonly notes?: string | undefined;
}

export interface ReleaseHook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  last_run: { started_at?: string; completed_at?: string; phase: string };
  readonly weight?: number | undefined;
  delete_policies?: readonly string[] | undefined;
  readonly output_log_policies?: readonly string[] | undefined;
}

/** A chart without its subcharts. The contents of its files are in base64. */
export interface StoredChart {
  readonly metadata?: {
    readonly name?: string;
    readonly version?: string;
    readonly appVersion?: string;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly dependencies?: readonly { readonly name: string }[];
  };
  readonly values?: JsonObject | null;
  readonly files?: readonly { readonly data?: string }[] | null;
}

export interface Release {
  readonly name: string;
  readonly info: ReleaseInfo;
  readonly chart?: StoredChart | undefined;
  /** The values that the user supplied. */
  readonly config?: JsonObject | undefined;
  readonly manifest?: string | undefined;
  readonly hooks?: readonly ReleaseHook[] | undefined;
  /** The revision number. */
  version: number;
  readonly namespace: string;
  readonly apply_method?: string;
  /** The labels of the Secret. They are not part of the JSON. */
  readonly labels: Readonly<Record<string, string>>;
}

export function setStatus({ info }: Release, status: ReleaseStatus, description: string): void {
  info.status = status;
  info.description = description;
}

/** Returns a release's JSON form: the fields in Helm's order, without the empty ones. */
export function releaseJson(release: Release) {
  const { name, chart, config, manifest, hooks, version, namespace, apply_method } = release;
  const { first_deployed, last_deployed, deleted, description, status, notes } = release.info;
  return {
    name,
    info: {
      first_deployed,
      last_deployed,
      deleted,
      description,
      status,
      notes: notes || undefined,
    },
    chart,
    config: Object.keys(config ?? {}).length === 0 ? undefined : config,
    manifest: manifest || undefined,
    hooks: hooks?.length ? hooks : undefined,
    version,
    namespace,
    apply_method,
  };
}

/** Returns a Secret's `data.release`: base64 of base64 of gzip of JSON. */
export function encodeRelease(release: Release): string {
  const compressed = gzipSync(bytesOf(structJson(releaseJson(release))), { mtime: 0, level: 9 });
  return encodeBase64(encodeBase64(textOf(compressed)));
}

const gzipFirstByte = 0x1f;

/** Decodes a Secret's `data.release`. Returns undefined if it is not a release. */
export function decodeRelease(data: string, labels: Release['labels']): Release | undefined {
  const bytes = bytesOfBase64(decodeBase64(data) ?? '') ?? new Uint8Array();
  let value: unknown;
  try {
    value = JSON.parse(textOf(bytes[0] === gzipFirstByte ? gunzip(bytes) : bytes));
  } catch {
    return undefined;
  }
  if (!isObject(value) || !isObject(value['info']) || typeof value['name'] !== 'string')
    return undefined;
  return { ...value, labels } as unknown as Release;
}

const namePattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** Returns why a release name is invalid, or undefined if it is valid. */
export function releaseNameProblem(name: string): string | undefined {
  if (name === '') return 'no name provided';
  return name.length <= 53 && namePattern.test(name)
    ? undefined
    : `invalid release name, must match regex ${namePattern.source} and the length must not be longer than 53`;
}
