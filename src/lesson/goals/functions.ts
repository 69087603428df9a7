/** The functions that lesson expressions can use in addition to those of Kubernetes' CEL. */
import type { Environment } from '@marcbachmann/cel-js';
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { toCel } from '../../api/cel/index.ts';
import { shortenImages } from './image-names.ts';
import type { PermissionQuery } from './permissions.ts';
import type { Json } from '../../lib/json.ts';
import { readYaml, YamlError } from '../../lib/yaml/index.ts';
import { splitDocuments } from '../../programs/kubectl/manifest/documents.ts';

/** Returns the documents that are not empty; none if the text is not valid YAML. */
function yamlDocuments(text: string): Json[] {
  try {
    return [...splitDocuments(text)].map((each) => readYaml(each)).filter((each) => each !== null);
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}

export type PermissionCheck = (query: PermissionQuery) => boolean;

export function addLessonFunctions(environment: Environment, can: PermissionCheck): void {
  environment.registerFunction(
    'can(string, string, string, string): bool',
    (subject: string, verb: string, resource: string, namespace: string) =>
      can({ subject, verb, resource, namespace }),
  );
  environment.registerFunction(
    'can(string, string, string, string, string): bool',
    (subject: string, verb: string, resource: string, namespace: string, cluster: string) =>
      can({ subject, verb, resource, namespace, cluster }),
  );
  environment.registerFunction('fromYaml(string): list<dyn>', (text: string) =>
    yamlDocuments(text).map((document) => toCel(undefined, shortenImages(document))),
  );
  environment.registerFunction('toBase64(string): string', encodeBase64);
  environment.registerFunction(
    'fromBase64(string): string',
    (text: string) => decodeBase64(text.trim()) ?? '',
  );
}
