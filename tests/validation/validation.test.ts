/**
 * Valid objects (`objects.txt`) with one field changed, and kube-apiserver 1.33.4's response to a
 * dry run of each (`answers.txt`: `$ METHOD OBJECT FIELD VALUE`, where null removes the field).
 * `answers-1.34.txt` has the responses of 1.34.3 where they differ, and some more cases.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ApiObject } from '../../src/api/object.ts';
import type { Json, JsonObject } from '../../src/lib/json.ts';
import type { Status } from '../../src/api/status.ts';
import { type Rig, startRig } from '../../src/k8s/apiserver/testing.ts';

const read = (name: string) => readFileSync(path.join(import.meta.dirname, name), 'utf8');

const objects = new Map(
  read('objects.txt')
    .trimEnd()
    .split('\n')
    .map((line) => {
      const [, name = '', url = '', text = ''] = /^(\S+) (\S+) (.*)/.exec(line) ?? [];
      return [name, { url, object: JSON.parse(text) as ApiObject }];
    }),
);

function changed(object: ApiObject, field: string, value: Json): JsonObject {
  const copy = JSON.parse(JSON.stringify(object)) as Record<string, unknown>;
  const steps = field.split('.');
  const last = steps.pop() ?? '';
  const holder = steps.reduce((at, step) => (at[step] ??= {}) as typeof at, copy);
  if (value === null) delete holder[last];
  else holder[last] = value;
  return copy as JsonObject;
}

function answerTo(line: string, empty: Rig, filled: Rig): string {
  const [, method, name = '', field = '', text = ''] = /^(\S+) (\S+) (\S+) (.*)/.exec(line) ?? [];
  const { url, object } = objects.get(name)!;
  const [own, value, query] = [
    `${url}/${object.metadata.name}`,
    JSON.parse(text) as Json,
    { dryRun: 'All' },
  ];
  const { status, body } =
    method === 'POST'
      ? empty.request({ method, path: url, query, body: changed(object, field, value) })
      : filled.request({
          method: 'PUT',
          path: own,
          query,
          body: changed(filled.get(own), field, value),
        });
  if (status < 300) return 'accepted';
  const causes = (body as unknown as Status).details?.causes ?? [];
  return [...new Set(causes.map((cause) => `${cause.field}: ${cause.message}`))]
    .sort()
    .join('\n')
    .replaceAll(/0x[\da-f]{6,}/g, '<address>')
    .replaceAll('\u00a0', ' ')
    .trimEnd();
}

const casesOf = (file: string) =>
  read(file)
    .split(/^\$ /m)
    .slice(1)
    .map((block) => block.trimEnd().split(/\n(.*)/s, 2) as [string, string]);

/**
 * A known difference: 1.33 shows a changed spec in Go's syntax, and Kubarium shows a unified diff in
 * every release. These cases must match the recording of 1.34 instead.
 */
const goSyntaxDiff = /^ {2}core\.PersistentVolume(ClaimSpec|Source)\{$/m;
const answersOf134 = new Map(casesOf('answers-1.34.txt'));

/**
 * A known difference: in these cases the real diff also removes unchanged lines and adds them again,
 * and ours does not. The message and the net change must still match.
 */
const longerDiffs = new Set([
  'PUT volumes spec.volumes.2.configMap null',
  'PUT volumes spec.volumes.6.downwardAPI null',
]);

/** Returns an answer's message, and how many copies of each line its diff adds or removes. */
function netChangeOf(answer: string) {
  const counts = new Map<string, number>();
  for (const [, sign, line = ''] of answer.matchAll(/^([-+])(.*)/gm))
    counts.set(line, (counts.get(line) ?? 0) + (sign === '+' ? 1 : -1));
  return [answer.split('\n@@')[0], new Map([...counts].filter(([, count]) => count !== 0))];
}

describe.each([
  ['v1.33.1', ['answers.txt']],
  ['v1.34.3', ['answers.txt', 'answers-1.34.txt']],
])('%s', (release, files) => {
  const options = { release, apiserverArgs: ['--allow-privileged=true'] };
  const [empty, filled] = [startRig(options), startRig(options)];
  for (const { url, object } of objects.values()) filled.create(url, object);

  test.each([...new Map(files.flatMap(casesOf))])(
    "%s gets the real API server's response",
    (line, answer) => {
      const ours = answerTo(line, empty, filled);
      if (longerDiffs.has(line)) expect(netChangeOf(ours)).toEqual(netChangeOf(answer));
      else expect(ours).toBe(goSyntaxDiff.test(answer) ? answersOf134.get(line) : answer);
    },
  );
});

test.each([
  ['secrets', { data: { password: null } }, 201],
  ['configmaps', { binaryData: { logo: null } }, 201],
])('answers a request for %s with a null value', (plural, fields, status) => {
  const url = `/api/v1/namespaces/default/${plural}`;
  const body = { metadata: { name: 'a' }, ...fields };
  expect(startRig().request({ method: 'POST', path: url, body }).status).toBe(status);
});
