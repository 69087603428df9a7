/**
 * Tracks a controller's writes that its cache has not seen yet. A key is not reconciled again until
 * then, or it would repeat its work on stale data. Upstream: pkg/controller/controller_utils.go
 * (ControllerExpectations). Upstream counts creations and deletions; this tracks every write by
 * resourceVersion.
 */
import { type ApiObject, keyOf } from '../../api/object.ts';

interface Expectation {
  readonly key: string;
  /** The minimum resourceVersion to wait for; undefined to wait for the object's deletion. */
  readonly version: number | undefined;
  readonly uid: string;
  readonly since: number;
}

/** Upstream's ExpectationsTimeout. */
const timeoutMs = 300_000;

export class Expectations {
  private readonly byKind = new Map<string, Map<string, Expectation>>();
  private readonly open = new Map<string, number>();
  private readonly fulfilled: (key: string) => void;

  /** @param fulfilled called when a key's last expectation has been met. */
  constructor(fulfilled: (key: string) => void) {
    this.fulfilled = fulfilled;
  }

  /** Whether the cache has seen all writes made for this key. */
  areMet(key: string): boolean {
    return !this.open.has(key);
  }

  /** Records a write made for a key. `cached` is the object currently in the cache. */
  expect(key: string, written: ApiObject, cached: ApiObject | undefined, now: number): void {
    const version = Number(written.metadata.resourceVersion);
    const { uid } = written.metadata;
    if (cached !== undefined && Number(cached.metadata.resourceVersion) >= version) return;
    this.put(written.kind, keyOf(written), { key, version, uid, since: now });
  }

  /** Records that reconciling a key deleted an object. */
  expectDeletion(
    key: string,
    cached: ApiObject | undefined,
    uid: string | undefined,
    now: number,
  ): void {
    if (cached === undefined || (uid !== undefined && cached.metadata.uid !== uid)) return;
    const expected = { key, version: undefined, uid: cached.metadata.uid, since: now };
    this.put(cached.kind, keyOf(cached), expected);
  }

  /** Called when the cache adds or updates an object. */
  observe(object: ApiObject): void {
    if (this.open.size === 0) return;
    const { metadata } = object;
    const expected = this.byKind.get(object.kind)?.get(keyOf(object));
    if (expected === undefined) return;
    const isNewer =
      expected.version !== undefined && Number(metadata.resourceVersion) >= expected.version;
    if (isNewer || metadata.uid !== expected.uid) this.fulfil(object.kind, keyOf(object), expected);
  }

  /** Called when the cache removes an object. */
  observeDeletion(object: ApiObject): void {
    const expected = this.byKind.get(object.kind)?.get(keyOf(object));
    if (expected !== undefined) this.fulfil(object.kind, keyOf(object), expected);
  }

  /** Called after a relist. An object that is missing was created and deleted unobserved. */
  observeRelist(kind: string, has: (objectKey: string) => boolean, now: number): void {
    for (const [objectKey, expected] of [...(this.byKind.get(kind) ?? [])]) {
      if (has(objectKey) && now - expected.since < timeoutMs) continue;
      this.fulfil(kind, objectKey, expected);
    }
  }

  private put(kind: string, objectKey: string, expected: Expectation): void {
    let objects = this.byKind.get(kind);
    if (objects === undefined) this.byKind.set(kind, (objects = new Map()));
    const old = objects.get(objectKey);
    if (old !== undefined) this.fulfil(kind, objectKey, old);
    objects.set(objectKey, expected);
    this.open.set(expected.key, (this.open.get(expected.key) ?? 0) + 1);
  }

  private fulfil(kind: string, objectKey: string, { key }: Expectation): void {
    this.byKind.get(kind)?.delete(objectKey);
    const left = (this.open.get(key) ?? 1) - 1;
    if (left > 0) {
      this.open.set(key, left);
      return;
    }
    this.open.delete(key);
    this.fulfilled(key);
  }
}
