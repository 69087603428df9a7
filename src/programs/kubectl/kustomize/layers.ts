/**
 * A layer is one kustomization: a base, an overlay or a component. Its fields give a list of steps,
 * each from one state of the build to the next. The rules are those of kustomize
 * api/internal/target/kusttarget.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { decodeYaml } from '../manifest/decode.ts';
import { tablesOfCrds } from './crds.ts';
import { malformedYaml, readObjects } from './documents.ts';
import { applyEdits } from './edits.ts';
import { fail, orElse, quote, withContext } from './failures.ts';
import {
  type TransformerConfig,
  defaultTransformerConfig,
  mergeTransformerConfig,
} from './field-tables.ts';
import { type GeneratedKind, generate, placeGenerated } from './generators.ts';
import { type Items, appendItems, createItem } from './item.ts';
import {
  type Generator,
  type Kustomization,
  type Var,
  deprecationWarnings,
  readKustomization,
  typeMetaProblems,
} from './kustomization.ts';
import { type Loader, httpError } from './loader.ts';
import type { PatchContext } from './patches.ts';
import { checkUnchanged, runGenerator, runTransformer } from './plugins.ts';
import { bindVar } from './vars.ts';
import { checkNesting } from '../../../kernel/limits.ts';

interface Layer extends PatchContext {
  readonly fields: Kustomization;
  /** The directory relative to the top layer, for origin annotations. */
  readonly path: string;
  readonly depth: number;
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
): Step => inOrder(entries?.map(toStep) ?? []);

/** Gives a step the prefix for its error messages. */
const named =
  (prefix: string, step: Step): Step =>
  (state, layer) =>
    withContext(prefix, () => step(state, layer));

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
  named('accumulating components', forEach(fields.components, addComponent)),
  ({ items, tables }, layer) => ({ items: applyEdits(items, fields, { ...layer, tables }) }),
  runPlugins(fields.transformers, runTransformer),
  forbidChanges(runPlugins(fields.validators, runTransformer)),
  forEach(fields.vars, addVar),
];

export const applyLayer = (state: BuildState, layer: Layer): BuildState =>
  inOrder(planSteps(layer.fields))(state, layer);

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Reads and checks the kustomization file in a loader's directory. */
export function findKustomization(loader: Loader, warn: Layer['warn']): Kustomization {
  const { root } = loader;
  const [text, second] = fileNames.flatMap((name) => loader.find(name) ?? []);
  if (text === undefined) {
    fail(
      "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' " +
        `in directory '${root}'`,
    );
  }
  if (second !== undefined) fail(`Found multiple kustomization files under: ${root}\n`);
  const fields = readKustomization(text);
  for (const line of deprecationWarnings(fields)) warn(line);
  if (Object.keys(fields).every((key) => key === 'kind' || key === 'apiVersion')) {
    fail('kustomization.yaml is empty');
  }
  const problems = typeMetaProblems(fields).join('\n');
  return problems ? fail(`Failed to read kustomization file under ${root}:\n${problems}`) : fields;
}

/** Applies the layer in a directory, which must be of the wanted kind. */
const descend =
  (wanted: 'Kustomization' | 'Component', entry: string, loader: Loader) =>
  (state: BuildState, parent: Layer): BuildState => {
    const where = `path '${loader.root}'`;
    const fields = withContext(`couldn't make target for ${where}`, () =>
      findKustomization(loader, parent.warn),
    );
    const { kind = 'Kustomization' } = fields;
    if (kind !== wanted) {
      fail(
        wanted === 'Component'
          ? `expected kind 'Component' for ${where} but got '${kind}'`
          : `expected kind != 'Component' for ${where}`,
      );
    }
    const layer = {
      ...parent,
      fields,
      loader,
      path: joinPath(parent.path, entry),
      depth: checkNesting(parent.depth + 1),
    };
    return withContext(`recursed accumulation of ${where}`, () => applyLayer(state, layer));
  };

/** Adds a file, or if that fails, the directory of that name. */
const addResource =
  (entry: string): Step =>
  (state, layer) =>
    orElse(
      () => addFile(entry)(state, layer),
      (problem) => {
        if (problem.includes(httpError)) fail(problem);
        const prefix = `accumulation err='${problem}'`;
        const loader = orElse(
          () => layer.loader.child(entry),
          (message) => fail(problem.includes(malformedYaml) ? problem : `${prefix}: ${message}`),
        );
        return withContext(prefix, () => addBase(entry, loader)(state, layer));
      },
    );

const addFile =
  (entry: string): Step =>
  ({ items }, { loader, path }) => {
    const objects = orElse(
      () => readObjects(loader.load(entry)),
      (message) => {
        const file = message.startsWith(malformedYaml) ? ` in File: ${entry}` : '';
        return fail(`accumulating resources from '${entry}': ${message}${file}`);
      },
    );
    const added = toItems(objects, `path: ${joinPath(path, entry)}\n`);
    return {
      items: withContext(`merging resources from '${entry}'`, () => appendItems(items, added)),
    };
  };

/**
 * Builds a directory alone, and appends the result. Tables that it has extended are appended whole,
 * so the default specs then apply twice.
 */
const addBase =
  (entry: string, loader: Loader): Step =>
  ({ items, tables, vars }, layer) => {
    const base = descend('Kustomization', entry, loader)(emptyBuild, layer);
    return {
      items: withContext(`recursed merging from path '${loader.root}'`, () =>
        appendItems(items, base.items),
      ),
      tables:
        base.tables === emptyBuild.tables ? tables : mergeTransformerConfig(tables, base.tables),
      vars: [...vars, ...base.vars],
    };
  };

const addComponent =
  (entry: string): Step =>
  (state, layer) => {
    const loader = orElse(
      () => layer.loader.child(entry),
      (message) => fail(`loader.New ${quote(message)}`),
    );
    return orElse(
      () => descend('Component', entry, loader)(state, layer),
      (message) => fail(`accumulateDirectory: ${quote(message)}`),
    );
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
