import { describe, expect, test } from 'vitest';
import { cannotHandle, decode, strictDecodingError } from '../../src/api/decode.ts';
import type { ApiObject } from '../../src/api/object.ts';
import type { JsonObject } from '../../src/lib/json.ts';
import { kindByGvk } from '../../src/api/kinds/index.ts';
import { knownDifferences, normalise, type RecordedDryRun } from './normalise.ts';
import { dryRuns } from './recordings.ts';

/**
 * Manifests from the Kubernetes docs and examples, with the dry-run response of a real API server
 * (1.25). `normalise.ts` removes what admission and allocators add, and applies the
 * changes since that version.
 */
const documents = dryRuns.filter(({ gvk: [apiVersion, kind] }) => kindByGvk(apiVersion, kind));

/** Decodes, defaults and prepares a manifest, as a create request does before validation. */
function prepareForCreate({
  in: sent,
  gvk: [apiVersion, kindName],
  out,
}: RecordedDryRun): ApiObject {
  const kind = kindByGvk(apiVersion, kindName);
  if (kind === undefined) throw new Error(`no kind ${kindName}`);
  const { object, fatal } = decode(kind.schema, sent);
  expect(fatal).toBeUndefined();
  const metadata = { ...(object['metadata'] as JsonObject) };
  if (kind.namespaced) metadata['namespace'] ??= 'golden';
  const recorded = (out as JsonObject | undefined)?.['metadata'] as JsonObject | undefined;
  if (metadata['generateName'] !== undefined) metadata['name'] = recorded?.['name'];
  if (kindName === 'Job') metadata['uid'] = uidOf(out) ?? 'uid';
  const whole = { ...object, metadata } as unknown as ApiObject;
  const defaulted = kind.defaults?.(whole) ?? whole;
  return kind.prepare?.(defaulted, undefined, '') ?? defaulted;
}

/** Returns the uid that the real server put into a Job's selector. */
const uidOf = (out: JsonObject | undefined) => {
  const spec = out?.['spec'] as { selector?: { matchLabels?: Record<string, string> } } | undefined;
  return spec?.selector?.matchLabels?.['controller-uid'];
};

const titleOf = ({ src, i }: RecordedDryRun) => `${src} #${i}`;

describe('accepted manifests get the recorded defaults', () => {
  test.each(
    documents.filter(({ code }) => code === 201).map((one) => [titleOf(one), one] as const),
  )('%s', (_, recorded) => {
    const object = prepareForCreate(recorded);
    const [ours, theirs] = normalise(object as unknown as JsonObject, recorded);
    expect(ours).toEqual(theirs);
  });

  test.each(
    documents.filter(({ code }) => code === 201).map((one) => [titleOf(one), one] as const),
  )('%s is valid', (title, recorded) => {
    const [apiVersion, kindName] = recorded.gvk;
    // The server allocates a Service's addresses before validation.
    const object = recorded.gvk[1] === 'Service' ? recorded.out : prepareForCreate(recorded);
    const errors =
      kindByGvk(apiVersion, kindName)?.validate?.(object as unknown as ApiObject, undefined, '') ??
      [];
    expect(errors).toEqual(knownDifferences.refusedSince[title] ?? []);
  });

  test.each(
    documents.filter(({ code }) => code === 201).map((one) => [titleOf(one), one] as const),
  )('%s: defaulting twice changes nothing', (_, recorded) => {
    const kind = kindByGvk(...recorded.gvk);
    const object = prepareForCreate(recorded);
    expect(kind?.defaults?.(object) ?? object).toBe(object);
  });
});

describe('rejected manifests fail with the recorded errors', () => {
  test.each(
    documents.filter(({ code }) => code === 422).map((one) => [titleOf(one), one] as const),
  )('%s', (_, recorded) => {
    const [apiVersion, kindName] = recorded.gvk;
    const errors =
      kindByGvk(apiVersion, kindName)?.validate?.(prepareForCreate(recorded), undefined, '') ?? [];
    const ours = errors.map(({ type, field, message }) => ({ reason: type, message, field }));
    expect(knownDifferences.sorted(ours)).toEqual(
      knownDifferences.sorted(knownDifferences.causesOf(recorded)),
    );
  });
});

describe('manifests that 1.25 could not decode', () => {
  const unreadable = documents.filter(({ code }) => code === 400);
  test.each(unreadable.map((one) => [titleOf(one), one] as const))('%s', (title, recorded) => {
    const [apiVersion, kindName] = recorded.gvk;
    const kind = kindByGvk(apiVersion, kindName);
    const { problems, fatal } = decode(kind?.schema ?? '', recorded.in);
    if (knownDifferences.readableSince.has(title)) {
      expect([problems, fatal]).toEqual([[], undefined]);
      expect(kind?.validate?.(prepareForCreate(recorded), undefined, '')).toEqual([]);
      return;
    }
    const reason = fatal ?? strictDecodingError(problems);
    expect(cannotHandle(kindName, apiVersion.split('/').at(-1) ?? '', reason)).toBe(
      recorded.status?.message,
    );
  });
});
