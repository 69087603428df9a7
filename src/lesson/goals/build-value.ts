/** A finished build as expressions see it. */
import type { ImageBuildReport } from '../../host/runtime/build-report.ts';

/** One item of `builds`; lessons/FORMAT.md describes each field. */
export function buildValue({ names, layers }: Pick<ImageBuildReport, 'names' | 'layers'>) {
  const count = (wanted: string): bigint =>
    BigInt(layers.filter(({ origin }) => origin === wanted).length);
  return {
    names: names.map((name) => name.replace(/^docker\.io\/(library\/)?/, '')),
    sizeBytes: BigInt(layers.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)),
    instructions: layers.flatMap(({ origin, instruction }) =>
      origin === 'base' ? [] : instruction,
    ),
    cached: count('cached'),
    built: count('built'),
  };
}
