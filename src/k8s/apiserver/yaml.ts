/**
 * YAML request bodies, which the server accepts wherever it accepts JSON. Upstream:
 * sigs.k8s.io/yaml.
 *
 * Simplified (API server): Integers of more than 53 bits are rounded. kubectl prints them exactly
 * when they come from a local file.
 */
import { isTooDeep, maxDepth } from '../../lib/depth.ts';
import type { Json } from '../../lib/json.ts';
import { badRequest, StatusError } from '../../api/status.ts';
import { readYaml, YamlError } from '../../lib/yaml/index.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';

/**
 * Parses a YAML body. Throws a BadRequest if it is invalid.
 * @param refusal builds the error message from go-yaml's.
 * @param repeated collects a message for each duplicate key.
 */
export function parseYaml(
  text: string,
  refusal: (problem: string) => string,
  repeated?: string[],
): Json {
  try {
    const data = readYaml(text, repeated === undefined ? {} : { repeated });
    if (!isTooDeep(data)) return data;
  } catch (problem) {
    if (!(problem instanceof YamlError)) throw problem;
    throw new StatusError(badRequest(refusal(problem.message)));
  }
  throw new StatusError(badRequest(refusal(`yaml: exceeded max depth of ${maxDepth}`)));
}

/**
 * Returns the error for a body without a kind. Follows apiserver pkg/endpoints/handlers/rest.go
 * (summarizeData).
 */
export const unrecognized = (kind: string, problem: string, text: string): string =>
  `the object provided is unrecognized (must be of type ${kind}): ${problem} (${summary(text)})`;

function summary(text: string): string {
  const bytes = bytesOf(text);
  const isLong = bytes.length > 30;
  const start = isLong ? bytes.subarray(0, 30) : bytes;
  const shown = text.startsWith('{')
    ? textOf(start)
    : Array.from(start, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return isLong ? `${shown} ...` : shown;
}
