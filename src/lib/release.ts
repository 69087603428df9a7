/** The name of this release of Kubarium. No simulated program may read it: it would change histories. */

/** Defined by the builds of the page and of the command. */
declare const RELEASE_COMMIT: string | undefined;

/** The version in package.json. */
const version = '1.2.0';
const commit = typeof RELEASE_COMMIT === 'undefined' ? '' : RELEASE_COMMIT;

/** `1.0.0+abc1234`, or only the version if the build does not know its commit. */
export const currentRelease: string = commit === '' ? version : `${version}+${commit}`;

/** The release of every file that names none. */
export const firstRelease = '0.1.0';

export const isReleaseName = (value: unknown): value is string =>
  typeof value === 'string' && /^\d[\w.+-]{0,39}$/.test(value);
