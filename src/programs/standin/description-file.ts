/** Reads a file of image descriptions, as users save it. */
import { cleanPastedText } from '../../api/pasted-text.ts';
import { decodeTextFile, notUnicodeMessage } from '../../api/text-file.ts';
import type { Description } from '../../images/described/description.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { readYamlTree, YamlError } from '../../lib/yaml/index.ts';
import { ShapeError } from '../../lib/yaml/shapes.ts';
import { readDescription } from './description-shape.ts';

const maxLength = 100_000;

/** Returns the description in each of a file's documents. Throws a `ShapeError`. */
export function parseDescriptionFile(raw: string): readonly Description[] {
  if (raw.length > maxLength)
    throw new ShapeError("the file exceeds Kubarium's limit of 100,000 characters", 1);
  const text = decodeTextFile(bytesOf(raw));
  if (typeof text !== 'string') throw new ShapeError(notUnicodeMessage, text.line);
  const descriptions: Description[] = [];
  const budget = { left: 4 * maxLength };
  let linesBefore = 0;
  for (const document of cleanPastedText(text)
    .replaceAll(/^```.*/gm, '')
    .split(/^---(?=\s|$)/m)) {
    const lines = document.split('\n');
    try {
      const node = readYamlTree(document);
      if (node !== undefined) {
        const line = (node.entries[0]?.first.line ?? node.first?.line ?? 0) + 1;
        const description = readDescription({ node, name: 'a description', line, budget });
        if (descriptions.some(({ image }) => image === description.image))
          throw new ShapeError(
            `${description.image} is described twice: use one description with tags`,
            line,
          );
        descriptions.push(description);
      }
    } catch (problem) {
      const error = problem instanceof YamlError ? locateSyntaxError(problem, lines) : problem;
      throw error instanceof ShapeError
        ? new ShapeError(error.message, linesBefore + error.line)
        : error;
    }
    linesBefore += lines.length - 1;
  }
  if (descriptions.length === 0) throw new ShapeError('the file has no description', 1);
  return descriptions;
}

/** go-yaml's messages count from 0 for a missing token, and have no line for some errors. */
function locateSyntaxError({ message }: YamlError, lines: readonly string[]): ShapeError {
  const [, reported, cause = ''] = /^(?:yaml: )?(?:line (\d+): )?(.*)/s.exec(message) ?? [];
  const isFromZero = /^did not find expected (key|node|['<])/.test(cause);
  const anchor = /^unknown anchor '(.*)'/.exec(cause)?.[1];
  const isCause = (text: string): boolean =>
    anchor === undefined ? /[^\P{Cc}\t]/u.test(text) : text.includes(`*${anchor}`);
  const found =
    reported === undefined ? lines.findIndex(isCause) + 1 : Number(reported) + (isFromZero ? 1 : 0);
  const line = Math.max(1, Math.min(found, lines.findLastIndex(Boolean) + 1));
  const needsQuotes = /\$\{|: [*>]|: .*: /.test(lines[line - 1] ?? '');
  return new ShapeError(
    `invalid YAML: ${cause}${needsQuotes ? '; put the text in quotes' : ''}`,
    line,
  );
}
