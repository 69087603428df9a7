/** Parses a file of manifests as kubectl splits it. */
import type { Json } from '../lib/json.ts';
import { readYaml, YamlError } from '../lib/yaml/index.ts';
import { splitDocuments } from '../programs/kubectl/manifest/documents.ts';

/** Returns the documents that are not empty; none if the text is not valid YAML. */
export function yamlDocuments(text: string): Json[] {
  try {
    return [...splitDocuments(text)].map((each) => readYaml(each)).filter((each) => each !== null);
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}
