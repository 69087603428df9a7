/** The official `node` images. */
import { cpuCosts } from '../cpu-costs.ts';
import { defineImage, type TagDefinition } from '../define-image.ts';
import { aliasTags, tagsMatching } from '../releases.ts';
import { withAccount } from '../user-lands.ts';
import { entryPoint, ltsVersion, nodeCommands } from './commands.ts';

const MB = 1_000_000;

const variants: Readonly<Record<string, TagDefinition>> = {
  '': {},
  '-slim': { userLand: 'debian-slim', sizeBytes: 77 * MB },
  '-alpine': { userLand: 'alpine', sizeBytes: 52 * MB },
};

const firstVersions = {
  16: '16.20.2',
  18: '18.20.8',
  20: '20.19.2',
  22: '22.16.0',
  24: '24.1.0',
  latest: '24.1.0',
  lts: '22.16.0',
};

const laterVersions = {
  22: '22.23.2',
  24: ltsVersion,
  26: '26.7.0',
  lts: ltsVersion,
  latest: '26.7.0',
  current: '26.7.0',
};

const codeNames = {
  carbon: '8.17.0',
  dubnium: '10.24.1',
  erbium: '12.22.12',
  fermium: '14.21.3',
  gallium: firstVersions[16],
  hydrogen: firstVersions[18],
  iron: firstVersions[20],
  jod: laterVersions[22],
  krypton: laterVersions[24],
};

const release = (version: string, ending: string): TagDefinition => ({
  ...variants[ending],
  env: { NODE_VERSION: version },
  programs: Object.fromEntries(
    [...nodeCommands(version), entryPoint].map((one) => [`/usr/local/bin/${one.name}`, one]),
  ),
});

const endings = Object.keys(variants);

export const nodeImage = defineImage({
  repository: 'node',
  yieldsToStandIn: true,
  entrypoint: [entryPoint.name],
  command: ['node'],
  files: { ...withAccount('node', 1000, '/home/node'), '/home/node/': '' },
  owners: { '/home/node': 1000 },
  sizeBytes: 390 * MB,
  layers: 8,
  userLand: 'debian',
  // Each Node.js process counts its own memory, and the CPU time of its requests.
  memoryBytes: MB,
  cpu: { ...cpuCosts.nodeJs, requestMs: 0 },
  tags: aliasTags({ ...firstVersions, ...codeNames }, release, endings),
  laterTags: () => aliasTags(laterVersions, release, endings),
  unlistedTag: tagsMatching(/^([4-9]|1\d|2[0-6])(\.[12]?\d(\.\d)?)?(-slim|-alpine)?$/, release),
});
