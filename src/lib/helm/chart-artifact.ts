/** A Helm chart as an OCI registry stores it: a manifest, and two blobs. */
import { bytesOf } from '../../kernel/bytes.ts';
import { hexDigest } from '../hashes/sha256.ts';

const manifestType = 'application/vnd.oci.image.manifest.v1+json';
export const chartConfigType = 'application/vnd.cncf.helm.config.v1+json';
export const chartLayerType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip';

export interface ChartArtifact {
  readonly manifest: string;
  /** The chart's metadata and its archive, by digest. */
  readonly blobs: ReadonlyMap<string, string>;
}

export function chartArtifact(metadata: object, archive: string): ChartArtifact {
  const blobs = new Map<string, string>();
  const add = (mediaType: string, text: string) => {
    const bytes = bytesOf(text);
    const digest = `sha256:${hexDigest(bytes)}`;
    blobs.set(digest, text);
    return { mediaType, digest, size: bytes.length };
  };
  const config = add(chartConfigType, JSON.stringify(metadata));
  const layers = [add(chartLayerType, archive)];
  return {
    manifest: JSON.stringify({ schemaVersion: 2, mediaType: manifestType, config, layers }),
    blobs,
  };
}
