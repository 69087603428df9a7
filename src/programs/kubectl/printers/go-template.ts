/** `-o go-template=…`: Go's text/template on decoded JSON. Follows cli-runtime printers/template.go. */
import type { Json } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { TemplateError, TemplateRunner, parseTemplate } from '../../../lib/go-template/index.ts';
import { goPlain } from '../../../lib/go/text.ts';

export function goTemplate(template: string, allowMissingKeys: boolean): (data: Json) => string {
  let parsed: ReturnType<typeof parseTemplate>;
  try {
    parsed = parseTemplate(template);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw cmdError(`error parsing template ${template}, ${error.text}`);
  }
  return (data) => {
    try {
      return new TemplateRunner(parsed, allowMissingKeys).run(data);
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      const problem = error.text;
      const details =
        `Error executing template: ${problem}. Printing more information for debugging ` +
        `the template:\n\ttemplate was:\n\t\t${template}\n\traw data was:\n` +
        `\t\t${compactJson(data)}\n\tobject given to template engine was:\n\t\t${goPlain(data)}\n\n`;
      const message = `error: error executing template ${JSON.stringify(template)}: ${problem}`;
      throw new CommandError(message, 1, details);
    }
  };
}
