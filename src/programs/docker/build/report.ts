/** Reports a finished build to the page and to lessons. */
import type { ImageBuildReport, ReportedLayer } from '../../../host/runtime/build-report.ts';
import { historyOf } from '../../../host/runtime/built-image.ts';
import type { Image } from '../../../host/runtime/image.ts';
import type { StageBuilder } from './stage-builder.ts';

/** @param base the name of the image that the target's first stage starts from. */
export function reportBuild(
  target: StageBuilder,
  image: Image,
  base: string,
  names: readonly string[],
): void {
  const { process, host } = target.session;
  const layers = historyOf(image).flatMap((step): ReportedLayer[] => {
    if (step.layer === undefined) return [];
    const { digest, sizeBytes, deleted } = step.layer;
    const { text = '', isCached } = target.outcomes.get(step) ?? {};
    const origin = isCached === undefined ? 'base' : isCached ? 'cached' : 'built';
    const instruction = text.replaceAll(/\s+/g, ' ').slice(0, 160);
    return [{ digest, instruction, sizeBytes, origin, deleted: deleted[0] ?? '' }];
  });
  process.site.report({
    type: 'image-build',
    machine: process.machine.name,
    client: host.isPodman ? 'podman' : 'docker',
    user: process.user,
    id: image.digest,
    names,
    base,
    layers,
  } satisfies ImageBuildReport);
}
