/**
 * The built-in plugins in `generators`, `transformers` and `validators`. Each is translated to the
 * fields of a kustomization that do the same. The rules are those of kustomize
 * api/internal/builtins.
 */
import { compactJson } from '../../../lib/go/json.ts';
import { notSimulatedError } from '../settings.ts';
import { type EditContext, type Edits, type ReplicaCount, applyEdits } from './edits.ts';
import { fail } from './failures.ts';
import type { FieldSpec } from './field-spec.ts';
import { type GeneratedKind, generate, placeGenerated } from './generators.ts';
import type { Item, Items } from './item.ts';
import type { Generator, ImageChange, Kustomization, Patch } from './kustomization.ts';
import { patchSourceProblem } from './patches.ts';
import { type ResId, gvkText, idText } from './resource.ts';

/** The settings of all transformers. Each reads a few. */
interface Config extends Patch, Pick<Kustomization, 'replacements' | 'sortOptions'> {
  readonly fieldSpecs?: readonly FieldSpec[];
  readonly unsetOnly?: boolean;
  readonly prefix?: string;
  readonly suffix?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly replica?: ReplicaCount;
  readonly imageTag?: ImageChange;
  readonly jsonOp?: string;
  readonly paths?: readonly string[];
  readonly patches?: string;
}

type Translation = (config: Config, id: ResId) => Edits;

const refuse = (id: ResId, problem: string): never =>
  fail(`plugin ${idText(id)} fails configuration: ${problem}`);

const toAffixes: Translation = ({ prefix, suffix, fieldSpecs }, id) =>
  fieldSpecs !== undefined
    ? { namePrefix: prefix, nameSuffix: suffix }
    : refuse(id, 'fieldSpecs is not expected to be nil');

function toPatch(
  config: Config,
  id: ResId,
  patch = config.patch,
  options?: Patch['options'],
): Edits {
  const { path, target } = config;
  const entry = {
    ...(path && { path }),
    ...(patch && { patch }),
    ...(target && { target }),
    ...(options && { options }),
  };
  const problem = patchSourceProblem(entry, config);
  return problem ? refuse(id, problem) : { patches: [entry] };
}

const transformers = new Map(
  Object.entries<Translation>({
    NamespaceTransformer: ({ unsetOnly }, { namespace }) =>
      unsetOnly ? { missingNamespace: namespace } : { namespace },
    PrefixTransformer: toAffixes,
    SuffixTransformer: toAffixes,
    PrefixSuffixTransformer: toAffixes,
    LabelTransformer: ({ labels }) => ({ commonLabels: labels }),
    AnnotationsTransformer: ({ annotations }) => ({ commonAnnotations: annotations }),
    ReplicaCountTransformer: ({ replica }) => ({ replicas: [replica ?? {}] }),
    ImageTagTransformer: ({ imageTag }) => ({ images: [imageTag ?? {}] }),
    ReplacementTransformer: ({ replacements }) => ({ replacements }),
    PatchTransformer: (config, id) => toPatch(config, id, config.patch, config.options),
    PatchJson6902Transformer: (config, id) => toPatch(config, id, config.jsonOp),
    PatchStrategicMergeTransformer: ({ paths, patches }) => ({
      patchesStrategicMerge: [...(paths ?? []), patches ?? ''],
    }),
    HashTransformer: () => ({ hashNow: true }),
    SortOrderTransformer: (config) => ({ sortNow: config }),
  }),
);

const generators = new Map<string, GeneratedKind>([
  ['ConfigMapGenerator', 'ConfigMap'],
  ['SecretGenerator', 'Secret'],
]);

const notSimulated = ['HelmChartInflationGenerator', 'IAMPolicyGenerator', 'ValueAddTransformer'];

/** Returns a plugin's kind. Throws if the plugin is external or not simulated. */
function builtInKindOf({ object, id: { kind } }: Item): string {
  if (object['apiVersion'] !== 'builtin') {
    fail(`external plugins disabled; unable to load external plugin '${kind}'`);
  }
  if (notSimulated.includes(kind)) throw notSimulatedError(`the plugin ${kind}`);
  return kind;
}

export function runTransformer(items: Items, plugin: Item, context: EditContext): Items {
  const { id } = plugin;
  const kind = builtInKindOf(plugin);
  if (generators.has(kind)) fail(`plugin ${idText(id)} not a transformer`);
  const translate = transformers.get(kind) ?? fail(`unable to load builtin ${gvkText(id)}`);
  const config = plugin.object as Config;
  const specs = config.fieldSpecs ?? [];
  const tables = {
    ...context.tables,
    namespace: config.fieldSpecs ?? context.tables.namespace,
    namePrefix: specs,
    nameSuffix: specs,
    commonLabels: specs,
    commonAnnotations: specs,
    replicas: specs,
    images: specs,
  };
  return applyEdits(items, translate(config, id), { ...context, tables });
}

export function runGenerator(items: Items, plugin: Item, context: EditContext): Items {
  const { id } = plugin;
  const kind = generators.get(builtInKindOf(plugin));
  if (!kind) {
    // An error in the plugin's configuration takes precedence.
    runTransformer([], plugin, context);
    fail(`plugin ${idText(id)} not a generator`);
  }
  const config = plugin.object as Generator;
  const entry = {
    ...config,
    name: config.name || id.name,
    namespace: config.namespace || id.namespace,
  };
  return placeGenerated(items, generate(kind, entry, context.loader), entry.behavior);
}

/** Throws if validators have removed or changed an object, or if different objects share an id. */
export function checkUnchanged(before: Items, after: Items): void {
  const prefix = "validator shouldn't modify the resource map";
  const firstById = new Map(after.toReversed().map(({ id, object }) => [idText(id), object]));
  for (const { id, object } of before) {
    const now =
      firstById.get(idText(id)) ??
      fail(`${prefix}: id in self missing from other; id: ${idText(id)}`);
    if (now !== object && compactJson(now) !== compactJson(object)) {
      fail(`${prefix}: nodes unequal: \n -- ${compactJson(object)},\n -- ${compactJson(now)}\n`);
    }
  }
}
