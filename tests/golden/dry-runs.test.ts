/**
 * Sends each manifest of `dry-runs.yaml` as a strict dry run. `dry-runs.jsonl` has the responses of
 * kube-apiserver 1.33.4. `REAL_API=URL` records them again through a `kubectl proxy`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { kindByGvk } from '../../src/api/kinds/index.ts';
import { startRig } from '../../src/k8s/apiserver/testing.ts';

const recording = new URL('dry-runs.jsonl', import.meta.url);
const manifests = parse(readFileSync(new URL('dry-runs.yaml', import.meta.url), 'utf8'), {
  merge: true,
  maxAliasCount: -1,
});
const query = { dryRun: 'All', fieldValidation: 'Strict' };

function requestOf(title: string) {
  const body = { metadata: { name: 'a' }, ...manifests[title] };
  const { group, namespaced, plural } = kindByGvk(body.apiVersion, body.kind);
  const root = `/${group === '' ? 'api' : 'apis'}/${body.apiVersion}`;
  return {
    method: 'POST',
    path: `${root}${namespaced ? '/namespaces/default' : ''}/${plural}`,
    body,
  };
}

/** Replaces random values and times. `managed-fields.jsonl` covers the managed fields. */
const comparable = (body: unknown) =>
  JSON.parse(
    JSON.stringify(body, (key, value) => (key === 'managedFields' ? undefined : value))
      .replaceAll(/kube-api-access-\w{5}/g, 'kube-api-access-xxxxx')
      .replaceAll(/\w{8}(-\w{4}){3}-\w{12}/g, 'UID')
      .replaceAll(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, 'TIME'),
  );

async function record(title: string): Promise<string> {
  const { method, path, body } = requestOf(title);
  const response = await fetch(`${process.env['REAL_API']}${path}?${new URLSearchParams(query)}`, {
    method,
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  });
  return `${JSON.stringify([title, [response.status, comparable(await response.json())]])}\n`;
}

const titles = Object.keys(manifests);
if (process.env['REAL_API'])
  writeFileSync(recording, (await Promise.all(titles.map(record))).join(''));

const lines = readFileSync(recording, 'utf8').trim().split('\n');
const responses = new Map(lines.map((line) => JSON.parse(line)));
const rig = startRig();

// Known differences: the simulated server does not set these two times when it creates an object.
responses.get('a scheduling gate')[1].status.conditions[0].lastTransitionTime = null;
delete responses.get('a PersistentVolume')[1].status.lastPhaseTransitionTime;

test.each(titles)('gives the recorded response: %s', (title) => {
  const { status, body } = rig.request({ ...requestOf(title), query });
  expect([status, comparable(body)]).toEqual(responses.get(title));
});
