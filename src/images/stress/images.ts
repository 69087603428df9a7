/** The images of the stress tools. */
import { defineImage, type ImageDefinition } from '../define-image.ts';
import { goStress } from './go-stress.ts';
import { stressNg } from './stress-ng.ts';
import { stress } from './stress.ts';

const MB = 1_000_000;

export const stressImages: readonly ImageDefinition[] = [
  defineImage({
    repository: 'polinux/stress',
    command: ['/bin/sh'],
    sizeBytes: 4.0 * MB,
    userLand: 'alpine',
    programs: { '/usr/local/bin/stress': stress },
    tags: { latest: {}, '1.0.4': {} },
  }),
  defineImage({
    repository: 'vish/stress',
    entrypoint: ['/stress'],
    sizeBytes: 1.56 * MB,
    programs: { '/stress': goStress },
    tags: { latest: {} },
  }),
  defineImage({
    repository: 'progrium/stress',
    yieldsToStandIn: true,
    entrypoint: ['/usr/bin/stress', '--verbose'],
    sizeBytes: 90 * MB,
    userLand: 'debian-slim',
    programs: { '/usr/bin/stress': stress },
    tags: { latest: {} },
  }),
  defineImage({
    repository: 'polinux/stress-ng',
    yieldsToStandIn: true,
    entrypoint: ['/usr/bin/stress-ng'],
    sizeBytes: 5 * MB,
    userLand: 'alpine',
    programs: { '/usr/bin/stress-ng': stressNg },
    tags: { latest: {} },
  }),
  defineImage({
    repository: 'alexeiled/stress-ng',
    yieldsToStandIn: true,
    entrypoint: ['/stress-ng'],
    sizeBytes: 3 * MB,
    programs: { '/stress-ng': stressNg },
    tags: { latest: {} },
  }),
];
