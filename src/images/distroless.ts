/** The distroless images of Node.js, which have no shell and no other command. */
import { cpuCosts } from './cpu-costs.ts';
import { defineImage, type ImageDefinition } from './define-image.ts';
import { nodeImage } from './node/image.ts';
import { withAccount } from './user-lands.ts';

const MB = 1_000_000;
const nodePath = '/nodejs/bin/node';
const [home, uid] = ['/home/nonroot', 65_532];

/** The major versions of Node.js, by the release of Debian. */
const versions = { 11: [16, 18, 20], 12: [18, 20, 22, 24], 13: [20, 22, 24] };

export const distrolessImages: readonly ImageDefinition[] = Object.entries(versions).flatMap(
  ([debian, majors]) =>
    majors.map((major) => {
      const node = nodeImage.tags[major]?.programs?.['/usr/local/bin/node'];
      return defineImage({
        repository: `gcr.io/distroless/nodejs${major}-debian${debian}`,
        yieldsToStandIn: true,
        entrypoint: [nodePath],
        sizeBytes: 48 * MB,
        layers: 14,
        userLand: 'none',
        files: { ...withAccount('nonroot', uid, home), [`${home}/`]: '' },
        owners: { [home]: uid },
        programs: node ? { [nodePath]: node } : {},
        memoryBytes: MB,
        cpu: { ...cpuCosts.nodeJs, requestMs: 0 },
        tags: { latest: {}, nonroot: { user: String(uid), workingDir: home } },
      });
    }),
);
