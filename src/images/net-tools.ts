/** Images for debugging networks. */
import { withAccount } from './user-lands.ts';
import { defineImage } from './define-image.ts';
import { bindNslookup } from './bind-tools.ts';
import type { Program } from '../host/index.ts';
import { tagsMatching } from './releases.ts';

const MB = 1_000_000;

/** Runs curl if the first argument is an option or a URL. */
const curlEntryPoint: Program = {
  name: 'entrypoint.sh',
  becomes: ([, ...words]) =>
    words[0]?.startsWith('-') || words[0]?.includes('://') ? ['curl', ...words] : words,
};

const curlDefinition = {
  entrypoint: ['/entrypoint.sh'],
  command: ['curl'],
  sizeBytes: 9.5 * MB,
  userLand: 'alpine-curl',
  memoryBytes: 0.5 * MB,
  programs: { '/entrypoint.sh': curlEntryPoint },
} as const;

export const alpineCurl = defineImage({
  ...curlDefinition,
  repository: 'alpine/curl',
  tags: { '3.14': {}, '8.5.0': {}, '8.9.1': {}, '8.12.1': {}, latest: {} },
});

export const curlImage = defineImage({
  ...curlDefinition,
  repository: 'curlimages/curl',
  user: 'curl_user',
  files: { ...withAccount('curl_user', 100, '/home/curl_user'), '/home/curl_user/': '' },
  owners: { '/home/curl_user': 100 },
  tags: {
    '7.85.0': {},
    '7.88.1': {},
    '8.1.2': {},
    '8.5.0': {},
    '8.9.1': {},
    '8.13.0': {},
    '8.14.1': {},
    '8.15.0': {},
    '8.16.0': {},
    '8.17.0': {},
    latest: {},
  },
  unlistedTag: tagsMatching(/^(7\.[78]\d|8\.1?\d)\.[01]$/),
});

export const heyImage = defineImage({
  repository: 'williamyeh/hey',
  entrypoint: ['/hey'],
  sizeBytes: 4 * MB,
  userLand: 'hey',
  tags: { latest: {} },
});

const bind = { '/usr/bin/nslookup': bindNslookup };

export const netshoot = defineImage({
  repository: 'nicolaka/netshoot',
  command: ['zsh'],
  sizeBytes: 206 * MB,
  userLand: 'netshoot',
  memoryBytes: 1 * MB,
  programs: bind,
  tags: { 'v0.13': {}, 'v0.14': {}, latest: {} },
  unlistedTag: tagsMatching(/^v0\.([1-9]|1[0-5])$/),
});
