/** Runs the templates of a chart and its subcharts. Follows Helm's pkg/engine/engine.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { SeededRandom } from '../../../kernel/random.ts';
import { TemplateError, TemplateRunner, parseTemplate } from '../../../lib/go-template/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type Chart, ChartError, type Warn } from '../chart/chart.ts';
import { type Values, valuesToJson } from '../values/values.ts';
import type { Capabilities } from './capabilities.ts';

/** The facts that templates read in `.Release`. */
export interface ReleaseOptions {
  readonly name: string;
  readonly namespace: string;
  readonly revision: number;
  readonly isUpgrade: boolean;
}

/** The arguments of the function `lookup`. Without a name it asks for a list. */
export interface LookupQuery {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export interface EngineOptions {
  readonly release: ReleaseOptions;
  readonly capabilities: Capabilities;
  /** The source of random values and of the time. A process's `site` is one. */
  readonly site: { readonly random: SeededRandom; readonly clock: number };
  readonly warn: Warn;
  /**
   * Asks the cluster. Returns the object or the list, undefined if it is not found, or an error's
   * message. Without it, `lookup` finds nothing.
   */
  readonly lookup?: (query: LookupQuery) => Coroutine<JsonObject | string | undefined>;
}

/** Returns the output of each template, by its path: `web/templates/service.yaml`. */
// oxlint-disable-next-line require-yield -- it will wait for `lookup`
export function* renderTemplates(
  chart: Chart,
  values: Values,
  { release }: EngineOptions,
): Coroutine<Map<string, string>> {
  const { name, namespace, revision } = release;
  const data = {
    Values: valuesToJson(values),
    Release: { Name: name, Namespace: namespace, Revision: revision },
    Chart: { Name: chart.metadata.name, Version: chart.metadata.version },
  };
  try {
    return new Map(
      chart.templates.map((file) => [
        `${chart.metadata.name}/${file.name}`,
        new TemplateRunner(parseTemplate(file.data), true).run(data),
      ]),
    );
  } catch (error) {
    throw error instanceof TemplateError ? new ChartError(error.message) : error;
  }
}
