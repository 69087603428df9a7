import { describe, expect, test } from 'vitest';
import { kindByGvk } from '../../src/api/kinds/index.ts';
import type { Json, JsonObject } from '../../src/lib/json.ts';
import { type RecordedDryRun, knownDifferences } from './normalise.ts';
import { startRig } from '../../src/k8s/apiserver/testing.ts';
import { dryRuns } from './recordings.ts';

/**
 * Sends the documentation's example manifests to the whole server, including admission and the
 * allocators, and compares with a real server's (1.25) responses to a strict dry run.
 */
const documents = dryRuns.filter(({ gvk: [apiVersion, kind] }) => kindByGvk(apiVersion, kind));

const rig = startRig();
const namespaces = new Set(['default', 'kube-system', 'kube-public', 'kube-node-lease']);

function make(namespace: string): void {
  if (namespaces.has(namespace)) return;
  namespaces.add(namespace);
  rig.create('/api/v1/namespaces', { metadata: { name: namespace } });
  rig.create(`/api/v1/namespaces/${namespace}/serviceaccounts`, { metadata: { name: 'default' } });
}

function post({ in: body, gvk: [apiVersion, kindName] }: RecordedDryRun) {
  const kind = kindByGvk(apiVersion, kindName)!;
  const namespace = (body['metadata'] as { namespace?: string } | undefined)?.namespace ?? 'golden';
  make(namespace);
  const root = kind.group === '' ? '/api/v1' : `/apis/${apiVersion}`;
  const path = kind.namespaced
    ? `${root}/namespaces/${namespace}/${kind.plural}`
    : `${root}/${kind.plural}`;
  return rig.request({
    method: 'POST',
    path,
    body,
    query: { dryRun: 'All', fieldValidation: 'Strict', fieldManager: 'kubectl-create' },
  });
}

/** Removes what differs between runs, or between 1.25 and 1.33 (see normalise.ts). */
function comparable(object: Json, kind: string): Json {
  const text = JSON.stringify(object)
    .replaceAll(/kube-api-access-\w{5}/g, 'kube-api-access-xxxxx')
    .replaceAll('"batch.kubernetes.io/controller-uid"', '"controller-uid"');
  const copy = JSON.parse(text) as Record<string, Record<string, unknown>>;
  const metadata = copy['metadata']!;
  for (const key of ['uid', 'creationTimestamp', 'managedFields']) delete metadata[key];
  if (metadata['generateName'] !== undefined) delete metadata['name'];
  if (kind === 'Pod') delete metadata['generation'];
  if (kind === 'StatefulSet') delete copy['spec']!['persistentVolumeClaimRetentionPolicy'];
  if (kind === 'NetworkPolicy') delete copy['status'];
  if (kind === 'PersistentVolume') delete copy['status']?.['lastPhaseTransitionTime'];
  return copy as Json;
}

const isSeccomp = ({ in: sent, out }: RecordedDryRun): boolean =>
  JSON.stringify([sent, out]).includes('seccomp.security.alpha');
const title = ({ src, i }: RecordedDryRun): string => `${src} #${i}`;
const cases = (codes: readonly number[]) =>
  documents.filter(({ code }) => codes.includes(code)).map((one) => [title(one), one] as const);

describe('accepts with the same defaults and additions', () => {
  // Jobs' labels were renamed and seccomp annotations removed in 1.27. The kinds' own tests cover
  // those.
  const whole = cases([201]).filter(([, one]) => one.gvk[1] !== 'Job' && !isSeccomp(one));
  test.each(whole)('%s', (_, recorded) => {
    const { status, body } = post(recorded);
    const kind = recorded.gvk[1];
    expect(comparable(body, kind)).toEqual(comparable(recorded.out, kind));
    expect(status).toBe(201);
  });
});

describe('rejects with the same message', () => {
  const refused = cases([400, 403, 422])
    .filter(([name]) => !knownDifferences.readableSince.has(name))
    .filter(([, one]) => one.gvk[1] !== 'Job');
  test.each(refused)('%s', (_, recorded) => {
    const { status, body } = post(recorded);
    const ours = body as JsonObject;
    const theirs = recorded.status as unknown as JsonObject;
    expect(status).toBe(recorded.code);
    expect(ours['reason']).toBe(theirs['reason']);
    expect(sortedWords(ours)).toEqual(sortedWords(theirs));
  });
});

/** Sorts a message's errors, because Go iterates maps in random order. */
const sortedWords = (status: JsonObject): string[] =>
  String(status['message']).replaceAll(/[[\]]/g, '').split(', spec').sort();
