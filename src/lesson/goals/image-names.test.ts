import { expect, test } from 'vitest';
import type { ApiObject } from '../../api/object.ts';
import { differencesOf, matches } from './match.ts';
import { LessonScope } from './scope.ts';
import { toCelObject } from './values.ts';

const podWith = (container: object) => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } },
  spec: { containers: [container] },
});
const limit = (memory: string) => ({ resources: { limits: { memory } } });

test.each([
  [{ image: 'docker.io/library/nginx:1.27' }, { image: 'nginx:1.27' }, true],
  [{ image: 'nginx' }, { image: 'docker.io/nginx:latest' }, true],
  [{ image: 'quay.io/library/nginx:1.27' }, { image: 'nginx:1.27' }, false],
  [{ image: 'nginx' }, { image: 'nginx:1.27' }, false],
  [{ image: 'No name' }, { image: 'No other name' }, false],
  [limit('201326592'), limit('192Mi'), true],
  [limit('192M'), limit('192Mi'), false],
  [{ env: [{ value: '1000m' }] }, { env: [{ value: '1' }] }, false],
])('whether the container %j meets the assertion %j: %s', (found, wanted, isMet) => {
  const [object, part] = [podWith(found), podWith(wanted)] as [ApiObject, never];
  expect([matches(part, object), differencesOf(part, object).length]).toEqual([isMet, +!isMet]);
});

test.each([
  'pods[0].spec.containers[0].image == "nginx:1.27"',
  'pods[0].spec.containers[0].image == "docker.io/library/nginx:1.27"',
  'fromYaml("spec: [{image: docker.io/nginx:1.27}]")[0].spec[0].image == "nginx:1.27"',
])('%s is true of a full image name', (expression) => {
  const pods = [toCelObject(podWith({ image: 'docker.io/library/nginx:1.27' }) as ApiObject)];
  expect(new LessonScope([]).compile(expression).value(() => pods)).toBe(true);
});
