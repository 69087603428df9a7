import { expect, it } from 'vitest';
import type { Volume } from '../../../api/types.gen.ts';
import { volumeFields } from './volumes.ts';

it.each([
  [{ nfs: {} }, ['Type', 'Server', 'Path', 'ReadOnly']],
  [
    { projected: { sources: [{ secret: {} }, {}, { configMap: {} }] } },
    ['Type', 'SecretName', 'Optional', 'ConfigMapName', 'Optional'],
  ],
  [{ iscsi: {} }, undefined],
])('the volume %j has the fields %j', (volume, titles) => {
  expect(volumeFields(volume as unknown as Volume)?.map(([title]) => title)).toEqual(titles);
});
