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

describe.each([
  ['v1.33.1', ['answers.txt']],
  ['v1.34.3', ['answers.txt', 'answers-1.34.txt']],
])('%s', (release, files) => {
  const options = { release, apiserverArgs: ['--allow-privileged=true'] };
  const [empty, filled] = [startRig(options), startRig(options)];
  for (const { url, object } of objects.values()) filled.create(url, object);

  test.each([...new Map(files.flatMap(casesOf))])(
    "%s gets the real API server's response",
    (line, answer) => expect(answerTo(line, empty, filled)).toBe(answer),
  );
});
