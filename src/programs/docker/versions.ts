import type { Flavor } from './engine/errors.ts';

export const dockerVersion = '28.2.2';
export const dockerCommit = 'e6534b4';
/** The release in Ubuntu 24.04. */
export const podmanVersion = '4.9.3';

/** Returns the answer to `--version`. */
export const versionLine = (flavor: Flavor): string =>
  flavor === 'docker'
    ? `Docker version ${dockerVersion}, build ${dockerCommit}`
    : `podman version ${podmanVersion}`;
