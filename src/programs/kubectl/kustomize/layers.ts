/**
 * A layer is one kustomization: a base, an overlay or a component. Its fields give a list of steps,
 * each from one state of the build to the next. The rules are those of kustomize
 * api/internal/target/kusttarget.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { decodeYaml } from '../manifest/decode.ts';
import { tablesOfCrds } from './crds.ts';
import { readObjects } from './documents.ts';
import { applyEdits } from './edits.ts';
import { fail, orElse, withContext } from './failures.ts';
import {
  type TransformerConfig,
  defaultTransformerConfig,
  mergeTransformerConfig,
} from './field-tables.ts';
import { type GeneratedKind, generate, placeGenerated } from './generators.ts';
import { type Items, appendItems, createItem } from './item.ts';
import type { Generator, Kustomization, Var } from './kustomization.ts';
import { type Loader, checkNoCycle, httpError } from './loader.ts';
import type { PatchContext } from './patches.ts';
import { checkUnchanged, runGenerator, runTransformer } from './plugins.ts';
import {
  type FileFailure,
  type Inclusion,
  type Position,
  describeFileFailure,
} from './position.ts';
import type { Directory } from './tree.ts';
import { bindVar } from './vars.ts';
import { checkNesting } from '../../../kernel/limits.ts';

interface Layer extends PatchContext {
  readonly directory: Directory;
  readonly fields: Kustomization;
  /** The directory relative to the top layer, for origin annotations. */
  readonly path: string;
  /** The absolute paths of the layers from the top one to this one. */
  readonly roots: readonly string[];
  readonly position: Position;
  readonly warn: (line: string) => void;
}

interface BuildState {
  readonly items: Items;
  readonly tables: TransformerConfig;
  readonly vars: readonly Var[];
}

export const emptyBuild: BuildState = { items: [], tables: defaultTransformerConfig, vars: [] };

/** A step returns the parts of the state that it changes. */
type Step = (state: BuildState, layer: Layer) => Partial<BuildState>;

const inOrder =
  (steps: readonly Step[]) =>
  (state: BuildState, layer: Layer): BuildState =>
    steps.reduce((now, step) => ({ ...now, ...step(now, layer) }), state);

const forEach = <Entry>(
  entries: readonly Entry[] | undefined,
  toStep: (entry: Entry) => Step,
): Step => inOrder(entries?.map((entry) => toStep(entry)) ?? []);

/** Gives a step the prefix for its error messages. */
const named =
  (prefix: string, step: Step): Step =>
  (state, layer) => {
    layer.position.push(prefix);
    const changes = step(state, layer);
    layer.position.pop();
    return changes;
  };

const planSteps = (fields: Kustomization): readonly Step[] => [
  named('accumulating resources', forEach(fields.resources, addResource)),
  named('accumulating resources', forEach(fields.bases, addResource)),
  forEach(fields.configurations, addConfiguration),
  addCrds,
  forEach(fields.helmCharts, refuseChart),
  forEach(fields.helmChartInflationGenerator, refuseChart),
  forEach(fields.configMapGenerator, (entry) => addGenerated('ConfigMap', entry)),
  forEach(fields.secretGenerator, (entry) => addGenerated('Secret', entry)),
  named('loading generator plugins', runPlugins(fields.generators, loadGenerator)),
  named('accumulating components', forEach(fields.components, addDirectory)),
  ({ items, tables }, layer) => ({ items: applyEdits(items, fields, { ...layer, tables }) }),
  runPlugins(fields.transformers, runTransformer),
  forbidChanges(runPlugins(fields.validators, runTransformer)),
  forEach(fields.vars, addVar),
];

export const applyLayer = (state: BuildState, layer: Layer): BuildState =>
  inOrder(planSteps(layer.fields))(state, layer);

const addResource =
  (entry: string): Step =>
  (state, layer) => {
    const result = tryAsFile(entry, state.items, layer);
    if ('items' in result) return result;
    const problem = describeFileFailure(entry, result);
    return problem.includes(httpError) ? fail(problem) : addDirectory(entry, problem)(state, layer);
  };

/** Appends the objects of a file or URL, or says why that is not possible. */
function tryAsFile(entry: string, items: Items, layer: Layer): { items: Items } | FileFailure {
  let stage: FileFailure['stage'] = 'reading';
  return orElse<ReturnType<typeof tryAsFile>>(
    () => {
      const objects = readObjects(layer.loader.load(entry));
      stage = 'checking';
      const added = toItems(objects, `path: ${joinPath(layer.path, entry)}\n`);
      stage = 'merging';
      return { items: appendItems(items, added) };
    },
    (cause) => ({ stage, cause }),
  );
}

/** The way in which a directory takes part in the build that includes it. */
interface Role {
  readonly kind: string;
  readonly describeWrongKind: (root: string, kind: string) => string;
  readonly startFrom: (outer: BuildState) => BuildState;
  readonly merge: (outer: BuildState, inner: BuildState) => BuildState;
}

const base: Role = {
  kind: 'Kustomization',
  describeWrongKind: (root) => `expected kind != 'Component' for path '${root}'`,
  startFrom: () => emptyBuild,
  merge: ({ items, tables, vars }, inner) => ({
    items: appendItems(items, inner.items),
    // Extended tables are appended whole, so the default specs then apply twice.
    tables:
      inner.tables === emptyBuild.tables ? tables : mergeTransformerConfig(tables, inner.tables),
    vars: [...vars, ...inner.vars],
  }),
};

const component: Role = {
  kind: 'Component',
  describeWrongKind: (root, kind) =>
    `expected kind 'Component' for path '${root}' but got '${kind}'`,
  startFrom: (outer) => outer,
  merge: (_, inner) => inner,
};

/** Includes an entry's directory: as a base if it has failed as a file, or else as a component. */
const addDirectory =
  (entry: string, fileProblem?: string): Step =>
  (state, outer) => {
    const role = fileProblem === undefined ? component : base;
    const inclusion: Inclusion = { fileProblem, stage: 'locating' };
    outer.position.push(inclusion);
    const directory = outer.directory.follow(entry);
    const { loader } = directory;
    checkNoCycle(loader.root, outer.roots);
    inclusion.root = loader.root;

    inclusion.stage = 'opening';
    const fields = directory.open(outer.warn);

    inclusion.stage = 'checking';
    const { kind = base.kind } = fields;
    if (kind !== role.kind) fail(role.describeWrongKind(loader.root, kind));
    checkNesting(outer.roots.length);

    inclusion.stage = 'building';
    const [path, roots] = [joinPath(outer.path, entry), [...outer.roots, loader.root]];
    const layer = { ...outer, directory, loader, fields, path, roots };
    const built = applyLayer(role.startFrom(state), layer);

    inclusion.stage = 'merging';
    const merged = role.merge(state, built);
    outer.position.pop();
    return merged;
  };

const loadMap = (loader: Loader, path: string): JsonObject =>
  (decodeYaml(loader.load(path)).value ?? {}) as JsonObject;

const addConfiguration =
  (path: string): Step =>
  ({ tables }, { loader }) => ({ tables: mergeTransformerConfig(tables, loadMap(loader, path)) });

const addCrds: Step = ({ tables }, { loader, fields: { crds } }) => {
  if (!crds) return {};
  const files = withContext(`loading CRDs [${crds.join(' ')}]`, () =>
    crds.map((path) => loadMap(loader, path)),
  );
  // The copy makes the tables count as extended, even if the list is empty.
  return {
    tables: files
      .map(tablesOfCrds)
      .reduce<TransformerConfig>(mergeTransformerConfig, { ...tables }),
  };
};

const refuseChart =
  (chart: JsonObject): Step =>
  () =>
    fail(
      'trouble configuring builtin HelmChartInflationGenerator with config: ' +
        `\`\n${yamlText(chart)}\`: must specify --enable-helm`,
    );

const addGenerated =
  (kind: GeneratedKind, entry: Generator): Step =>
  ({ items }, { fields, loader, path }) => {
    const origin =
      `configuredIn: ${joinPath(path, 'kustomization.yaml')}\n` +
      `configuredBy:\n  apiVersion: builtin\n  kind: ${kind}Generator\n`;
    const made = { ...generate(kind, entry, loader, fields.generatorOptions), origin };
    // The real kustomize prints a memory address here.
    const prefix = 'merging from generator &{0xc000000000 <nil>}';
    return { items: withContext(prefix, () => placeGenerated(items, made, entry.behavior)) };
  };

/** Reads the plugins of a field as a build of their own, the inline ones first, and runs them. */
const runPlugins =
  (entries: readonly string[] | undefined, run: typeof runTransformer): Step =>
  ({ items, tables }, layer) => {
    if (!entries) return {};
    const inline = entries.filter((entry) => entry.includes('\n'));
    const paths = entries.filter((entry) => !entry.includes('\n'));
    const plugins = inOrder([...inline.map(addText), ...paths.map(addResource)])(emptyBuild, layer);
    const context = { ...layer, tables };
    return { items: plugins.items.reduce((now, plugin) => run(now, plugin, context), items) };
  };

const addText =
  (text: string): Step =>
  ({ items }) => ({ items: appendItems(items, toItems(readObjects(text))) });

const loadGenerator: typeof runGenerator = (...args) =>
  withContext('failed to load generator', () => runGenerator(...args));

const forbidChanges =
  (step: Step): Step =>
  (state, layer) => {
    const { items = state.items } = step(state, layer);
    checkUnchanged(state.items, items);
    return { items };
  };

const addVar =
  (one: Var): Step =>
  ({ items, vars }) => ({ items: bindVar(items, one), vars: [...vars, one] });

/** Creates the items of one text. Throws if two have the same id. */
function toItems(objects: readonly JsonObject[], origin?: string): Items {
  const items = objects.map((object) => createItem(object, origin));
  return appendItems([], items);
}

/** Joins two relative paths. Only leading `..` parts remain. */
function joinPath(directory: string, entry: string): string {
  const parts: string[] = [];
  for (const part of `${directory}/${entry}`.split('/')) {
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('/');
}
