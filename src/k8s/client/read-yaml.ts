/**
 * Parses YAML configuration files, with a cache. All nodes and replays have the same files, and
 * parsing them would otherwise take a tenth of a node's boot. The cache never changes a result.
 */
import { freeze } from '../../api/freeze.ts';
import { readYaml as read } from '../../lib/yaml/index.ts';

const cache = new Map<string, unknown>();
const cacheMax = 200;

/** Returns the parsed value, frozen. Throws if the text is not valid YAML. */
export function readYaml(text: string): unknown {
  const cached = cache.get(text);
  if (cached !== undefined) return cached;
  const value: unknown = freeze(read(text) ?? {});
  if (cache.size >= cacheMax) cache.clear();
  cache.set(text, value);
  return value;
}
