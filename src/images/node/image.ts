/** The official `node` images. */
import { defineImage, type TagDefinition } from '../define-image.ts';
import { aliasTags, tagsMatching } from '../releases.ts';
import { withAccount } from '../user-lands.ts';
import { nodeProgram as node } from './program.ts';

const MB = 1_000_000;

const nodeVersions = {
  '16': '16.20.2',
  '18': '18.20.8',
  '20': '20.19.2',
  '22': '22.16.0',
  '24': '24.1.0',
};

const nodeVariants: Readonly<Record<string, TagDefinition>> = {
  '': {},
  '-slim': { userLand: 'debian-slim', sizeBytes: 77 * MB },
  '-alpine': { userLand: 'alpine', sizeBytes: 52 * MB },
};

const nodeRelease = (version: string, ending: string): TagDefinition => ({
  ...nodeVariants[ending],
  env: { NODE_VERSION: version },
  programs: { '/usr/local/bin/node': node(version), '/usr/local/bin/nodejs': node(version) },
});

const nodeTags = (versions: Readonly<Record<string, string>>): Record<string, TagDefinition> =>
  aliasTags(versions, nodeRelease, Object.keys(nodeVariants));

export const nodeImage = defineImage({
  repository: 'node',
  command: ['node'],
  files: { ...withAccount('node', 1000, '/home/node'), '/home/node/': '' },
  owners: { '/home/node': 1000 },
  sizeBytes: 390 * MB,
  layers: 8,
  userLand: 'debian',
  memoryBytes: 30 * MB,
  tags: nodeTags({ ...nodeVersions, latest: '24.1.0', lts: '22.16.0' }),
  laterTags: () =>
    nodeTags({
      22: '22.23.2',
      24: '24.19.0',
      26: '26.7.0',
      lts: '24.19.0',
      latest: '26.7.0',
      current: '26.7.0',
    }),
  unlistedTag: tagsMatching(/^([4-9]|1\d|2[0-6])(\.[12]?\d(\.\d)?)?(-slim|-alpine)?$/, nodeRelease),
});
