/**
 * `transformers`, `generators` and `validators`: kustomize's built-in plugins, each configured by
 * its own file. Not supported: Helm charts, IAMPolicyGenerator, ValueAddTransformer and external
 * plugins. Follows kustomize api/internal/plugins/loader and api/internal/builtins.
 */
import type { Json } from '../../../lib/json.ts';
import { bareMessage, cmdError } from '../errors.ts';
import { notSimulatedError } from '../settings.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import type { FieldSpec } from './field-spec.ts';
import type { TransformerConfig } from './field-tables.ts';
import { generateResource } from './generate.ts';
import type { Generator, ImageChange, Kustomization, Patch, Selector } from './kustomization.ts';
import type { Loader } from './loader.ts';
import { mergePatches, applyPatchEntry } from './patch.ts';
import { replaceFields } from './replace.ts';
import { type Resource, gvkText, idText } from './resource.ts';
import { ResMap } from './resources.ts';
import { sortResources } from './sort.ts';
import {
  addHashes,
  addToNames,
  setNamespace,
  setPairs,
  setReplicas,
  setImages,
} from './transform.ts';
import { compactJson } from '../../../lib/go/json.ts';

type Texts = Readonly<Record<string, string>>;

/** Every field that a built-in plugin may have. */
interface Config extends Generator, Omit<Patch, 'options'> {
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly fieldSpecs?: readonly FieldSpec[];
  readonly prefix?: string;
  readonly suffix?: string;
  readonly labels?: Texts;
  readonly annotations?: Texts;
  readonly unsetOnly?: boolean;
  readonly jsonOp?: string;
  readonly paths?: readonly string[];
  readonly patches?: string;
  readonly replica?: { readonly name?: string; readonly count?: number };
  readonly imageTag?: ImageChange;
  readonly replacements?: Kustomization['replacements'];
  readonly sortOptions?: Kustomization['sortOptions'];
  readonly target?: Selector;
}

/** The resources, loader and configuration that a plugin uses. */
export interface PluginContext {
  readonly resources: ResMap;
  readonly loader: Loader;
  readonly tables: TransformerConfig;
}

type Transform = (work: PluginContext, config: Config) => void;

const specsOf = ({ fieldSpecs }: Config): readonly FieldSpec[] => {
  if (fieldSpecs === undefined) throw misconfigured('fieldSpecs is not expected to be nil');
  return fieldSpecs;
};

class PluginConfigError extends CommandError {}
const misconfigured = (why: string) => new PluginConfigError(why, 1);

function names(work: PluginContext, config: Config): void {
  const specs = specsOf(config);
  if (config.prefix) addToNames(work.resources, config.prefix, 'prefixes', specs);
  if (config.suffix) addToNames(work.resources, config.suffix, 'suffixes', specs);
}

function namespaced(
  { resources, tables }: PluginContext,
  { metadata, fieldSpecs, unsetOnly }: Config,
): void {
  const { namespace = '' } = metadata ?? {};
  if (namespace === '') return;
  const wanted =
    unsetOnly === true
      ? new ResMap(resources.list.filter((one) => one.namespace === ''))
      : resources;
  setNamespace(wanted, namespace, fieldSpecs ?? tables.namespace);
}

function patched(
  { resources, loader }: PluginContext,
  { path = '', patch = '', target, options }: Config,
): void {
  if (path === '' && patch === '') throw misconfigured('must specify one of patch and path in\n');
  if (path !== '' && patch !== '') {
    throw misconfigured("patch and path can't be set at the same time\n");
  }
  applyPatchEntry(
    resources,
    {
      ...(path === '' ? { patch } : { path }),
      ...(target === undefined ? {} : { target }),
      ...(options === undefined ? {} : { options: options as Readonly<Record<string, boolean>> }),
    },
    loader,
  );
  resources.dropEmpty();
}

const transforms: Readonly<Record<string, Transform>> = {
  NamespaceTransformer: namespaced,
  PrefixTransformer: names,
  SuffixTransformer: names,
  PrefixSuffixTransformer: names,
  LabelTransformer: ({ resources }, config) =>
    setPairs(resources, config.labels ?? {}, config.fieldSpecs ?? []),
  AnnotationsTransformer: ({ resources }, config) =>
    setPairs(resources, config.annotations ?? {}, config.fieldSpecs ?? []),
  PatchTransformer: patched,
  PatchJson6902Transformer: (work, { jsonOp, options: _, ...config }) =>
    patched(work, { ...config, ...(jsonOp === undefined ? {} : { patch: jsonOp }) }),
  PatchStrategicMergeTransformer: ({ resources, loader }, { paths = [], patches }) =>
    mergePatches(
      resources,
      {
        patchesStrategicMerge: [...paths, ...(patches === undefined ? [] : [patches])],
      },
      loader,
    ),
  ReplicaCountTransformer: ({ resources }, { replica = {}, fieldSpecs = [] }) =>
    setReplicas(resources, replica, fieldSpecs),
  ImageTagTransformer: ({ resources }, { imageTag = {}, fieldSpecs = [] }) =>
    setImages(resources, imageTag, fieldSpecs),
  ReplacementTransformer: ({ resources, loader }, { replacements = [] }) =>
    replaceFields(resources, { replacements }, loader),
  HashTransformer: ({ resources }) => addHashes(resources),
  SortOrderTransformer: ({ resources }, { sortOptions }) => {
    resources.list = [...sortResources(resources.list, sortOptions)];
  },
};

const generated = { ConfigMapGenerator: 'ConfigMap', SecretGenerator: 'Secret' } as const;
const isGenerator = (kind: string): kind is keyof typeof generated => kind in generated;

/** Runs the plugins of `transformers`. */
export function runPlugins(configs: ResMap, work: PluginContext): void {
  for (const config of configs.list) {
    const transform = findTransform(config);
    if (transform === undefined) throw cmdError(`plugin ${idText(config.id)} not a transformer`);
    withConfigErrors(config, () => transform(work, config.object as unknown as Config));
  }
}

/** Yields the objects that the plugins of `generators` produce. */
export function* runGeneratorPlugins(
  configs: ResMap,
  loader: Loader,
  tables: TransformerConfig,
): IterableIterator<Resource> {
  for (const config of configs.list) {
    const transform = findTransform(config);
    const { metadata, ...rest } = config.object as unknown as Config;
    if (isGenerator(config.kind)) {
      const args = {
        ...rest,
        name: rest.name || (metadata?.name ?? ''),
        namespace: rest.namespace || (metadata?.namespace ?? ''),
      };
      yield generateResource(generated[config.kind], args, undefined, loader);
    } else if (transform !== undefined) {
      const work = { resources: new ResMap(), loader, tables };
      withConfigErrors(config, () => transform(work, config.object as unknown as Config));
      throw cmdError(`plugin ${idText(config.id)} not a generator`);
    }
  }
}

/** Runs the plugins of `validators`, which may fail but must not change any object. */
export function validate(configs: ResMap, work: PluginContext): void {
  const { resources } = work;
  const before = resources.list.map((one) => ({ id: one.id, object: one.object }));
  runPlugins(configs, work);
  for (const { id, object } of before) {
    const after = resources.list.find((one) => idText(one.id) === idText(id));
    const modifiedError = (why: string) =>
      cmdError(`validator shouldn't modify the resource map: ${why}`);
    if (after === undefined)
      throw modifiedError(`id in self missing from other; id: ${idText(id)}`);
    const [old, now] = [object, after.object].map((one) => compactJson(one));
    if (old !== now) throw modifiedError(`nodes unequal: \n -- ${old},\n -- ${now}\n`);
  }
}

/**
 * Returns a plugin's transform function, or undefined for a generator. Throws for an unknown
 * plugin.
 */
function findTransform(config: Resource): Transform | undefined {
  const { group, version } = config.gvk;
  if (group !== '' || version !== 'builtin') {
    throw cmdError(`external plugins disabled; unable to load external plugin '${config.kind}'`);
  }
  if (/^(HelmChartInflationGenerator|IAMPolicyGenerator|ValueAddTransformer)$/.test(config.kind))
    throw notSimulatedError(`the plugin ${config.kind}`);
  const transform = transforms[config.kind];
  if (transform === undefined && !isGenerator(config.kind)) {
    throw cmdError(`unable to load builtin ${gvkText(config.gvk)}`);
  }
  return transform;
}

/** Runs `work` and adds the plugin's name to any configuration error. */
function withConfigErrors(config: Resource, work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof PluginConfigError)) throw error;
    const why = bareMessage(error);
    const text = why.endsWith('\n') ? yamlText(config.object as Json) : '';
    throw cmdError(`plugin ${idText(config.id)} fails configuration: ${why}${text}`);
  }
}

/** Whether an entry is inline YAML rather than a path: it has several lines. */
export const isInline = (entry: string): boolean => entry.includes('\n');
