/** Runs the Go template of a flag such as `--template` or `--name-template`. */
import { StepBudget } from '../../kernel/limits.ts';
import { TemplateError, TemplateRunner, parseTemplate } from '../../lib/go-template/index.ts';
import type { Json } from '../../lib/json.ts';
import type { HelmContext } from './context.ts';
import { HelmError } from './errors.ts';
import { chartFunctions } from './functions/index.ts';

const maxSteps = 1_000_000;

export function runFlagTemplate(helm: HelmContext, text: string, data: Json): string {
  const functions = chartFunctions(helm.process.random, helm.nowMs, new StepBudget(maxSteps));
  try {
    return new TemplateRunner(parseTemplate(text, '_', functions), false).run(data);
  } catch (error) {
    throw error instanceof TemplateError ? new HelmError(error.message) : error;
  }
}
