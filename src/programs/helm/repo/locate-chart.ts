/** Resolves a chart reference. Follows helm/helm pkg/action/install.go (LocateChart). */
import { bytesOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { hexDigest } from '../../../lib/sha256.ts';
import type { HelmContext } from '../context.ts';
import { HelmError } from '../errors.ts';
import type { FlagValues, chartPathFlags } from '../flags.ts';
import { download } from './download.ts';

export type ChartPathOptions = FlagValues<typeof chartPathFlags>;

/**
 * Returns the absolute path of a chart's folder or archive. The reference is a path, `REPO/NAME` or
 * a URL. A remote chart is downloaded into the cache.
 */
export function* locateChart(
  helm: HelmContext,
  typed: string,
  options: ChartPathOptions,
): Coroutine<string> {
  const reference = typed.trim();
  if (options.repo === '') {
    if (reference !== '' && helm.exists(reference)) return helm.absolute(reference);
    if (/^[./]/.test(reference)) throw new HelmError(`path "${reference}" not found`);
  }
  const archive = yield* download(helm, reference, options);
  const digest = hexDigest([...bytesOf(archive)]);
  const path = helm.absolute(
    `${helm.settings.CONTENT_CACHE}/${digest.slice(0, 2)}/${digest}.chart`,
  );
  helm.writeFile(path, archive);
  return path;
}
