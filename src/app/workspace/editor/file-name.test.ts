import { expect, it } from 'vitest';
import { pathOfName } from './file-name.ts';

it.each(['app.yaml', './app.yaml', '~/app.yaml', 'a/..//app.yaml', '/home/learner/app.yaml'])(
  'gives a file one name, so that it has one draft: %s',
  (name) => expect(pathOfName(name)).toBe('app.yaml'),
);

it('keeps the whole path of a file outside the home folder', () => {
  expect(pathOfName('../../tmp/我的 a.yaml')).toBe('/tmp/我的 a.yaml');
});

it.each(['shop/', '.', 'a/..', '~', '/home', ''])('refuses a folder: %s', (name) => {
  expect(pathOfName(name)).toBeUndefined();
});
