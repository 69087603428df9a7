/**
 * Runs the templates of a chart and its subcharts. Follows Helm's pkg/engine/engine.go.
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
import { type ReleaseOptions, type Renderable, asValues, renderablesOf } from './objects.ts';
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
  /** The source of random values and of the time. A process's `site` is one. */
  readonly site: { readonly random: SeededRandom; readonly clock: number };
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
  const { site, lookup } = options;
  const [seed, now] = [site.random.next(), site.clock];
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
      const files = engine.render(renderablesOf(chart, deepCopy(values), options));
      if (open.size === 0) return files;
    } catch (error) {
      if (open.size === 0 || !(error instanceof ChartError || error instanceof LimitError))
        throw error;
    }
    for (const [key, query] of open) answers.set(key, lookup && (yield* lookup(query)));
  }
}

/** Deeper paths come first, so that a parent's named template replaces a subchart's. */
function compareRenderables({ path: a }: Renderable, { path: b }: Renderable): number {
  return b.split('/').length - a.split('/').length || (a < b ? 1 : -1);
}

const withoutMissingValues = (text: string): string => text.replaceAll('<no value>', '');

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

  render(renderables: readonly Renderable[]): Map<string, string> {
    const sorted = renderables.toSorted(compareRenderables);
    const templates = new Map<string, Template>();
    this.scopes.push(templates);
    const rendered = new Map<string, string>();
    try {
      for (const { path, text } of sorted) {
        for (const [name, template] of parse({ name: path, text }, this.environment.functions))
          if (!isBlank(template) || !templates.has(name)) templates.set(name, template);
      }
      for (const { path, basePath, scope } of sorted) {
        if (baseOf(path).startsWith('_')) continue;
        scope['Template'] = asValues({ Name: path, BasePath: basePath });
        rendered.set(
          path,
          withoutMissingValues(execute(templates.get(path) as Template, scope, this.environment)),
        );
      }
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      throw new ChartError(
        error.executing ? describeExecutionError(error) : describeParseError(error),
      );
    }
    return rendered;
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
