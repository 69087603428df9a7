/** Helm's wording of a template's errors. Follows Helm's pkg/engine/engine.go. */
import { FunctionError, TemplateError } from '../../../lib/go-template/errors.ts';

/** A failure that a chart asks for, with `fail` or `required`. */
export class ChartFailureError extends FunctionError {}

/** Helm keeps only the last part of the message. */
export const describeParseError = ({ location, message }: TemplateError): string =>
  `parse error at (${location}): ${message.split(': ').at(-1) ?? ''}`;

/** Lists the chain of `include` calls, unless it ends in a function's own error. */
export function describeExecutionError(error: TemplateError): string {
  const chain: Error[] = [];
  for (let link: unknown = error; link instanceof Error; link = link.cause) chain.push(link);
  const last = chain.at(-1);
  if (last instanceof ChartFailureError)
    return `execution error at (${error.location}): ${last.message}`;
  const entries = chain.map(describeLink);
  return entries.includes(undefined)
    ? error.text
    : entries.filter((entry, i) => entry !== entries[i - 1]).join('\n');
}

function describeLink(link: Error): string | undefined {
  if (!(link instanceof TemplateError))
    return link.message.startsWith('template: no template ') ? link.message : undefined;
  const { location, executing, message } = link;
  return `${location}\n  executing "${executing?.name}" at <${executing?.source}>:\n    ${message.split(' template:')[0]}`;
}
