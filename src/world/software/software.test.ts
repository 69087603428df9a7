/** A world must be the same before and after the page has downloaded its extras. */
import { expect, it } from 'vitest';
import { ImageRegistry } from '../../host/runtime/index.ts';
import { packagedNodeCommands } from '../../images/node/commands.ts';
import { releases } from '../../lib/kubernetes/releases.ts';
import { clientPrograms, laptopPrograms } from '../../programs/index.ts';
import { clientProgramNames, laptopProgramNames } from '../../programs/names.ts';
import * as base from './base.ts';
import * as extras from './extras.ts';
import { worldRegistry } from './layered.ts';

const namesOf = (programs) => programs.map(({ name }) => name);

it.each([
  ['the laptop', base.onLaptop, extras.onLaptop],
  ['a node', base.onNodes, extras.onNodes],
])('the extras replace no program of the base on %s', (_, first, all) => {
  const replaced = [...first].filter(([key, program]) => all.get(key) !== program);
  expect(replaced.map(([key]) => key)).toEqual([]);
});

it('disks have the executables of the large programs', () => {
  expect(clientProgramNames).toEqual([...namesOf(clientPrograms), 'kubectl'].toSorted());
  expect(laptopProgramNames).toEqual(namesOf([...laptopPrograms, ...packagedNodeCommands]));
});

it.each([releases[0], releases.at(-1)])(
  'in %s, the base hides no image of the extras',
  (release) => {
    const all = [...extras.imagesAt(release), ...extras.addonImages];
    const layered = worldRegistry(release, () => []);
    const plain = new ImageRegistry(() => all);
    const describeImage = ({ digest, sizeBytes, env, programs, files }) =>
      JSON.stringify([digest, sizeBytes, env, Object.keys(programs), files]);
    const different = all.filter(({ repository, tag }) =>
      [
        [layered, plain],
        [layered.earlier, plain.earlier],
      ].some((registries) => {
        const [one, other] = registries.map((registry) => registry.find(repository, { tag }));
        return one !== other && describeImage(one) !== describeImage(other);
      }),
    );
    expect(different.map(({ repository, tag }) => `${repository}:${tag}`)).toEqual([]);
  },
);
