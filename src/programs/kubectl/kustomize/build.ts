/**
 * `kustomize build`: reads a directory's kustomization and everything it references, and returns
 * the resulting objects. Not supported: Helm charts, external plugins, git repositories and
 * transformerAnnotations. The rules are those of kustomize api/krusty/kustomizer.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import type { Files } from '../../../host/index.ts';
import type { FetchUrl } from '../context.ts';
import { notSimulatedError } from '../settings.ts';
import { readObjects } from './documents.ts';
import { addHashes } from './generators.ts';
import { type Item, sortItems } from './item.ts';
import { applyLayer, emptyBuild } from './layers.ts';
import { Loader, remoteResult } from './loader.ts';
import { schemasOf } from './openapi.ts';
import { trackPosition } from './position.ts';
import { updateReferences } from './references.ts';
import { Directory } from './tree.ts';
import { annotationsOf, labelsOf, mapValues, unlessEmpty, withMetadata } from './values.ts';
import { substituteVars } from './vars.ts';

/** The environment and options of a build. */
export interface BuildOptions {
  readonly files: Files;
  /** An absolute path. */
  readonly cwd: string;
  readonly fetchUrl: FetchUrl;
  /** Receives each warning line. */
  readonly warn: (line: string) => void;
  /** `--load-restrictor=LoadRestrictionsNone`. */
  readonly isFree?: boolean;
}

/** Builds a directory and returns its objects in kustomize's order. Throws a CommandError. */
export function build(directory: string, place: BuildOptions): readonly JsonObject[] {
  const remote = remoteResult(directory, place.fetchUrl);
  if (remote !== undefined) return readObjects(remote);
  const { warn } = place;
  const loader = Loader.at(directory, place, place.isFree);
  const top = Directory.loadTree(loader);
  const fields = top.open(warn);
  const schemas = schemasOf(fields.openapi, loader);
  const layer = { directory: top, fields, loader, schemas, warn, path: '', roots: [loader.root] };
  const { items, tables, vars } = trackPosition((position) =>
    applyLayer(emptyBuild, { ...layer, position }),
  );
  const linked = updateReferences(addHashes(items), tables.nameReference);
  const complete = substituteVars(linked, vars, tables.varReference, warn);
  return sortItems(complete, fields.sortOptions)
    .filter(isForCluster)
    .map((item) => toOutput(item, fields.buildMetadata));
}

const isForCluster = ({ object }: Item): boolean =>
  (annotationsOf(object)['config.kubernetes.io/local-config'] ?? 'false') === 'false';

const managedBy = { 'app.kubernetes.io/managed-by': 'kustomize-(devel)' };

/** Returns an item's object with the metadata that `buildMetadata` asks for. */
function toOutput({ object, origin }: Item, wanted: readonly string[] = []): JsonObject {
  if (wanted.includes('transformerAnnotations')) {
    throw notSimulatedError('buildMetadata: transformerAnnotations');
  }
  return withMetadata(object, {
    ...(wanted.includes('managedByLabel') && { labels: { ...labelsOf(object), ...managedBy } }),
    annotations: unlessEmpty({
      ...mapValues(annotationsOf(object), String),
      ...(wanted.includes('originAnnotations') &&
        origin && { 'config.kubernetes.io/origin': origin }),
    }),
  });
}
