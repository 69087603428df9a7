import { minors, latestRelease } from '../lib/kubernetes/releases.ts';
import { describe, expect, it } from 'vitest';
import { suggestWorldNames, worldByName } from './definition.ts';

describe('a world name with a version', () => {
  it.each(['three-nodes', 'one-node', 'desktop', 'nodes-4', 'ha', 'bare', 'prepared', 'rig'])(
    'starts %s at that release',
    (base) => {
      const name = `${base}@1.33.0`;
      expect(worldByName(name)).toEqual({ ...worldByName(base), name, release: 'v1.33.0' });
    },
  );

  it.each([
    ['1.34', '1.34.3'],
    ['v1.36.2', '1.36.2'],
    ['latest', latestRelease.slice(1)],
  ])('stores @%s as @%s', (given, exact) => {
    expect(worldByName(`ha@${given}`)?.name).toBe(`ha@${exact}`);
  });

  it('equals the plain world if the version is the base release', () => {
    expect(worldByName('ha@1.33.1')).toEqual({ ...worldByName('ha'), name: 'ha@1.33.1' });
  });

  it.each(['ha@1.32.0', 'ha@', 'ha@1.37.9', 'ha@1.33.0@1.33.0'])(
    'refuses %s and suggests the versions',
    (name) => {
      expect(worldByName(name)).toBeUndefined();
      expect(suggestWorldNames(name)).toEqual(
        [...minors, 'latest'].map((version) => `ha@${version}`),
      );
    },
  );

  it.each(['moon@1.33.0', '@1.33.0'])('refuses %s, which is not a world', (name) => {
    expect(worldByName(name)).toBeUndefined();
    expect(suggestWorldNames(name)).toContain('three-nodes');
  });
});
