import { describe, expect, it } from 'vitest';
import { suggestWorldNames, worldByName } from './definition.ts';

describe('a world name with a version', () => {
  it.each(['three-nodes', 'one-node', 'nodes-4', 'ha'])('starts %s at that release', (base) => {
    const name = `${base}@1.33.0`;
    expect(worldByName(name)).toEqual({ ...worldByName(base), name, release: 'v1.33.0' });
  });

  it('equals the plain world if the version is the newest', () => {
    expect(worldByName('ha@1.33.1')).toEqual({ ...worldByName('ha'), name: 'ha@1.33.1' });
  });

  it.each(['ha@1.32.0', 'ha@', 'ha@v1.33.0', 'ha@1.33.0@1.33.0'])(
    'refuses %s and suggests the versions',
    (name) => {
      expect(worldByName(name)).toBeUndefined();
      expect(suggestWorldNames(name)).toEqual(['ha@1.33.0', 'ha@1.33.1']);
    },
  );

  it.each(['bare@1.33.0', 'prepared@1.33.0', 'rig@1.33.0', 'moon@1.33.0', '@1.33.0'])(
    'refuses %s, which is not a finished cluster',
    (name) => {
      expect(worldByName(name)).toBeUndefined();
      expect(suggestWorldNames(name)).toContain('three-nodes');
    },
  );
});
