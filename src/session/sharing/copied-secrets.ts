/** A session that continues another one creates its objects from a list, whose Secrets may have the content of imported files. */
import type { Secret } from '../../api/types.gen.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import { decodeRelease, encodeRelease } from '../../programs/helm/release/release.ts';

/** A shorter value may be in a file by chance. */
const minValueLength = 4;

function withoutChartFiles(encoded: string, texts: readonly string[]): string {
  const release = decodeRelease(encoded, {});
  if (!release?.chart?.files) return encoded;
  const leftOut = new Set(texts.map(encodeBase64));
  const files = release.chart.files.filter(({ data = '' }) => !leftOut.has(data));
  return encodeRelease({ ...release, chart: { ...release.chart, files } });
}

function withoutTexts(secret: Secret, texts: readonly string[]): Secret {
  const change = (encoded: string): string => {
    if (secret.type === 'helm.sh/release.v1') return withoutChartFiles(encoded, texts);
    const value = (decodeBase64(encoded) ?? '').trim();
    const isFromFile = texts.some((text) => text.includes(value) || text.includes(encoded));
    if (value.length < minValueLength || !isFromFile) return encoded;
    return encodeBase64(value.startsWith('{') ? '{}' : 'placeholder');
  };
  const before = Object.entries(secret.data ?? {});
  const data = Object.fromEntries(before.map(([key, encoded]) => [key, change(encoded)]));
  if (before.every(([key, encoded]) => data[key] === encoded)) return secret;
  const { 'kubectl.kubernetes.io/last-applied-configuration': _applied, ...annotations } =
    secret.metadata.annotations ?? {};
  return { ...secret, metadata: { ...secret.metadata, annotations }, data };
}

/** Returns such a list, in JSON, without what its Secrets have of these texts. */
export function withoutCopiedSecrets(json: string, texts: readonly string[]): string {
  const list = JSON.parse(json) as { readonly items: readonly Secret[] };
  const items = list.items.map((item) =>
    item.kind === 'Secret' ? withoutTexts(item, texts) : item,
  );
  return JSON.stringify({ ...list, items });
}
