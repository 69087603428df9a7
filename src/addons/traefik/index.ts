/** The add-on Traefik, which serves Ingresses. It has a Helm chart, and no manifest. */
import { defineImage } from '../../images/define-image.ts';
import type { Addon } from '../addon.ts';
import { traefik, traefikVersion } from './program.ts';

const image = defineImage({
  repository: 'traefik',
  sizeBytes: 53_000_000,
  layers: 4,
  userLand: 'alpine',
  entrypoint: ['/usr/local/bin/traefik'],
  programs: { '/usr/local/bin/traefik': traefik(traefikVersion) },
  otherRelease: (tag) =>
    tag.includes('.') ? { programs: { '/usr/local/bin/traefik': traefik(tag) } } : {},
  startMs: 200,
  memoryBytes: 25_000_000,
  tags: { [traefikVersion]: {} },
});

export const traefikAddon: Addon = { images: [image], manifestAt: () => undefined };
