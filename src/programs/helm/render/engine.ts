/**
 * Runs the templates of a chart and its subcharts. The rules are those of helm/helm
 * pkg/engine/engine.go.
 *
 * Simplified (Helm): A named template may include itself 40 times, where Helm allows 1,000, and the
 * templates of a chart may take 3,000,000 steps. Each distinct `lookup` asks the cluster once.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import { LimitError, Nesting, StepBudget, checkLimit } from '../../../kernel/limits.ts';
import { SeededRandom } from '../../../kernel/random.ts';
import { FunctionError, TemplateError } from '../../../lib/go-template/errors.ts';
import { fail, fn } from '../../../lib/go-template/function.ts';
import { valueOfJson } from '../../../lib/go-template/index.ts';
import { parse } from '../../../lib/go-template/parser.ts';
import { type Environment, execute } from '../../../lib/go-template/runner.ts';
import { type Template, isBlank } from '../../../lib/go-template/tree.ts';
import { type FunctionTable, type Value, deepCopy, isNil } from '../../../lib/go-template/value.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type Chart, ChartError, type Warn } from '../chart/chart.ts';
import { chartFunctions } from '../functions/index.ts';
import { baseOf } from '../functions/strings.ts';
import type { Values } from '../values/values.ts';
import type { Capabilities } from './capabilities.ts';
import { type ChartScope, type ReleaseOptions, asValues, chartScopes } from './objects.ts';
import {
  ChartFailureError,
  describeExecutionError,
  describeParseError,
} from './template-errors.ts';

export type { ReleaseOptions } from './objects.ts';

/** The arguments of the function `lookup`. Without a name it asks for a list. */
export interface LookupQuery {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** The object or the list, undefined if it is not found, or an error's message. */
type LookupAnswer = JsonObject | string | undefined;

export interface EngineOptions {
  readonly release: ReleaseOptions;
  readonly capabilities: Capabilities;
  /** The source of random values and of the time. */
  readonly process: { readonly random: SeededRandom; readonly site: { readonly clock: number } };
  readonly warn: Warn;
  /** Asks the cluster. Without it, `lookup` finds nothing. */
  readonly lookup?: (query: LookupQuery) => Coroutine<LookupAnswer>;
  /** Whether `required` and `fail` only write to the log, as in `helm lint`. */
  readonly isLinting?: boolean;
}

const maxSteps = 3_000_000;
const maxNesting = 300;
const maxRecursion = 40;
const maxPasses = 20;

/**
 * Returns the output of each template, by its path: `web/templates/service.yaml`. Throws a
 * ChartError or a LimitError.
 *
 * A template cannot wait for the cluster. So a pass only notes the lookups that have no answer yet,
 * and is repeated, with the same random values, when they have one.
 */
export function* renderTemplates(
  chart: Chart,
  values: Values,
  options: EngineOptions,
): Coroutine<Map<string, string>> {
  const { process, lookup } = options;
  const [seed, now] = [process.random.next(), process.site.clock];
  const answers = new Map<string, LookupAnswer>();
  for (
    let pass = 1;
    ;
    pass = checkLimit(pass + 1, maxPasses, 'lookups that depend on each other')
  ) {
    const open = new Map<string, LookupQuery>();
    const engine = new Engine(options, { random: new SeededRandom(seed, 'helm'), now }, (query) => {
      const key = JSON.stringify(query);
      if (lookup !== undefined && !answers.has(key)) open.set(key, query);
      return answers.get(key);
    });
    try {
      const files = engine.render(chart, deepCopy(values));
      if (open.size === 0) return files;
    } catch (error) {
      if (open.size === 0 || !(error instanceof ChartError || error instanceof LimitError))
        throw error;
    }
    for (const [key, query] of open) answers.set(key, lookup && (yield* lookup(query)));
  }
}

const withoutMissingValues = (text: string): string => text.replaceAll('<no value>', '');

interface TemplateFile extends ChartScope {
  readonly path: string;
  readonly text: string;
  /** Whether the file only defines named templates. */
  readonly isPartial: boolean;
}

const templateFilesOf = (scope: ChartScope): TemplateFile[] =>
  scope.chart.templates
    .map(({ name, data }) => ({
      ...scope,
      path: `${scope.folder}/${name}`,
      text: data,
      isPartial: baseOf(name).startsWith('_'),
    }))
    .filter(({ isPartial }) => isPartial || scope.chart.metadata.type !== 'library');

/** Sorts first the file whose named templates win: a parent's before a subchart's. */
const byPrecedence = ({ path: a }: TemplateFile, { path: b }: TemplateFile): number =>
  a.split('/').length - b.split('/').length || Number(a > b) - Number(a < b);

class Engine {
  private readonly options: EngineOptions;
  private readonly environment: Environment;
  /** The chart's named templates, followed by those of each `tpl` call that is running. */
  private readonly scopes: ReadonlyMap<string, Template>[] = [];
  private readonly includeDepths = new Map<string, number>();

  constructor(
    options: EngineOptions,
    { random, now }: { random: SeededRandom; now: number },
    lookUp: (query: LookupQuery) => LookupAnswer,
  ) {
    this.options = options;
    const budget = new StepBudget(maxSteps, "steps in a chart's templates");
    const functions: FunctionTable = {
      ...chartFunctions(random, now, budget),
      include: fn('sa', (name, data) => this.include(name, data)),
      tpl: fn('sa', (text, data) => this.tpl(text, data)),
      required: fn('sa', (message, value) => this.required(message, value)),
      fail: fn('s', (message) => this.stop(message, 'level=INFO msg="funcMap fail"')),
      // oxlint-disable-next-line max-params -- Helm's signature
      lookup: fn('ssss', (apiVersion, kind, namespace, name) => {
        const answer = lookUp({ apiVersion, kind, namespace, name });
        return typeof answer === 'string' ? fail(answer) : valueOfJson(answer ?? {});
      }),
    };
    this.environment = {
      functions,
      findTemplate: (name) => this.findTemplate(name),
      missingKey: 'zero',
      nesting: new Nesting(maxNesting, "levels of nesting in a chart's templates"),
      budget,
    };
  }

  render(chart: Chart, values: Values): Map<string, string> {
    const charts = chartScopes(chart, values, this.options);
    const files = charts.flatMap(templateFilesOf).sort(byPrecedence).reverse();
    try {
      this.scopes.push(this.definitionsOf(files));
      const manifests = files.filter(({ isPartial }) => !isPartial);
      return new Map(manifests.map((file) => [file.path, this.outputOf(file)]));
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      throw new ChartError((error.executing ? describeExecutionError : describeParseError)(error));
    }
  }

  /** Parses files into one namespace. The last definition of a name wins, unless it is blank. */
  private definitionsOf(files: readonly TemplateFile[]): Map<string, Template> {
    const { functions } = this.environment;
    const all = files.flatMap(({ path, text }) => [...parse({ name: path, text }, functions)]);
    return new Map([...all.toReversed(), ...all.filter(([, template]) => !isBlank(template))]);
  }

  private outputOf({ path, folder, dot }: TemplateFile): string {
    dot['Template'] = asValues({ Name: path, BasePath: `${folder}/templates` });
    const template = this.findTemplate(path) as Template;
    return withoutMissingValues(execute(template, dot, this.environment));
  }

  private findTemplate(name: string): Template | undefined {
    return this.scopes.findLast((scope) => scope.has(name))?.get(name);
  }

  private include(name: string, data: Value): string {
    const depth = this.includeDepths.get(name) ?? 0;
    if (depth > maxRecursion)
      fail(`rendering template has a nested reference name: ${name}: unable to execute template`);
    const template =
      this.findTemplate(name) ??
      fail(`template: no template ${goQuote(name)} associated with template "gotpl"`);
    this.includeDepths.set(name, depth + 1);
    const text = execute(template, data, this.environment);
    this.includeDepths.set(name, depth);
    return text;
  }

  private tpl(text: string, data: Value): string {
    const { functions, budget, nesting } = this.environment;
    budget.spend(text.length >> 3);
    try {
      const templates = parse({ name: 'gotpl', text }, functions);
      this.scopes.push(templates);
      const output = nesting.within(() =>
        execute(templates.get('gotpl') as Template, data, this.environment),
      );
      this.scopes.pop();
      return withoutMissingValues(output);
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      const action = error.executing
        ? 'error during tpl function execution for'
        : 'cannot parse template';
      throw new FunctionError(`${action} ${goQuote(text)}: ${error.text}`, { cause: error });
    }
  }

  private required(message: string, value: Value): Value {
    if (!isNil(value) && value !== '') return value;
    return this.stop(message, `level=WARN msg="missing required value${value === '' ? 's' : ''}"`);
  }

  /** Fails with the chart's own message. */
  private stop(message: string, logLine: string): string {
    if (!this.options.isLinting) throw new ChartFailureError(message);
    this.options.warn(
      `${logLine} message=${/^[^\s"=]+$/.test(message) ? message : goQuote(message)}`,
    );
    return '';
  }
}
