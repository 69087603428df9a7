/** The labels that mark a stand-in. Those of a build travel with its image, through registries and archives. */
import type { Image } from './image.ts';

export const standInForLabel = 'kubarium.stand-in-for';

/** The repository of the stand-in that replaces the real base of a build. */
export const standInBaseRepository = 'docker.io/kubarium/stand-in';

/** Returns the label that marks a stand-in and its containers. Other images have none. */
export const standInLabels = ({ standInFor }: Image): Readonly<Record<string, string>> =>
  standInFor === undefined ? {} : { [standInForLabel]: standInFor };

/** The facts about a build that Kubarium could not do completely. */
export interface StandInBuild {
  /** The image's first name, as users write it. */
  readonly builtAs: string;
  /** A short digest of the Dockerfile, the build arguments and the files that the build has read. */
  readonly fingerprint: string;
  /** The files that differ from those of the build before. */
  readonly changedFiles: readonly string[];
  /** The instructions that did not run to their end, each as one line. */
  readonly skippedSteps: readonly string[];
}

const buildLabels = {
  builtAs: 'kubarium.built-as',
  fingerprint: 'kubarium.sources',
  changedFiles: 'kubarium.changed-files',
  skippedSteps: 'kubarium.skipped-steps',
} as const;

export const labelsOfBuild = (build: StandInBuild): Readonly<Record<string, string>> => ({
  [buildLabels.builtAs]: build.builtAs,
  [buildLabels.fingerprint]: build.fingerprint,
  [buildLabels.changedFiles]: build.changedFiles.join('\n'),
  [buildLabels.skippedSteps]: build.skippedSteps.join('\n'),
});

/** Returns the facts about an image's build, or undefined if nothing was skipped. */
export function standInBuildOf({ built }: Image): StandInBuild | undefined {
  const labels = built?.config.labels;
  const fingerprint = labels?.[buildLabels.fingerprint];
  if (labels === undefined || fingerprint === undefined) return undefined;
  const linesOf = (label: string): string[] => labels[label]?.match(/.+/g) ?? [];
  return {
    builtAs: labels[buildLabels.builtAs] ?? '',
    fingerprint,
    changedFiles: linesOf(buildLabels.changedFiles),
    skippedSteps: linesOf(buildLabels.skippedSteps),
  };
}

/** Returns the lines with which a container's log describes its image's build. */
export function describeStandInBuild(build: StandInBuild | undefined): readonly string[] {
  if (build === undefined) return [];
  return [
    `Built as ${build.builtAs}, from the sources ${build.fingerprint}`,
    ...build.skippedSteps.map((step) => `The build skipped: ${step}`),
  ];
}

/** Whether a stand-in runs as the real image's user. Without `USER`, that of a missing base is unknown. */
export const hasRealUser = ({ built, base, user }: Image): boolean =>
  built !== undefined && (user !== '' || base?.repository === standInBaseRepository);
