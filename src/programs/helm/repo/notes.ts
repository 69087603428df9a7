/** Kubarium's notes on where charts come from. */
import type { HelmContext } from '../context.ts';
import { alternativeToProject, projectNoteLine } from '../../../host/notes/tool-alternatives.ts';

export const sampleRepository = 'https://stefanprodan.github.io/podinfo';

/** Returns the last line of the error for a missing repository. The download has named any substitute. */
export const repositoriesNote = (url: string): string =>
  alternativeToProject(url) === undefined
    ? `\nKubarium's internet has only a few chart repositories. Try ${sampleRepository}`
    : '';

/** Returns the last line of the error for a chart that a registry lacks. */
export const registriesNote = (reference: string): string =>
  projectNoteLine(reference) ||
  '\nkubarium: the simulated registries have only a few charts, such as oci://ghcr.io/stefanprodan/charts/podinfo. For a real chart, use its https:// repository or its .tgz file.';

/** Warns that Bitnami's charts work here, but often not on a real cluster. */
export function noteBitnami(helm: HelmContext, address: string): void {
  if (!/charts\.bitnami\.com|\/bitnamicharts\//.test(address)) return;
  helm.warn(
    'kubarium: Bitnami removed most of its free images in 2025, so many of its charts fail on a real cluster. The copies here use other images.',
  );
}
