/** Writes a question for a teacher or a forum, in Markdown. */
import { textOfSpan } from '../../../worker/for-lessons.ts';
import type { Block, Span } from '../../../worker/protocol.ts';

const MAX_COMMANDS = 5;
/** The lines that are kept at each end of a long output. */
const KEPT_LINES = 12;
// oxlint-disable-next-line no-control-regex
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]|\r/g;
const BEFORE_PROMPT = /\n(?=(?:\[?\w+@[\w.-]+[: ]\S*|\/\S* )[$#](?: |$))/;

/** Returns a code block whose fence is longer than any in the text. */
export function fenced(text: string): string {
  const fence = '`'.repeat(
    Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1,
  );
  return `${fence}\n${text.trimEnd()}\n${fence}`;
}

export const markdownOfSpans = (spans: readonly Span[]): string =>
  spans
    .map((span) =>
      typeof span === 'object' && 'code' in span ? `\`${span.code}\`` : textOfSpan(span),
    )
    .join('');

export function markdownOfBlock(block: Block): string {
  if ('text' in block) return markdownOfSpans(block.text);
  if ('list' in block) return block.list.map((item) => `- ${markdownOfSpans(item)}`).join('\n');
  return fenced('listing' in block ? block.listing : Object.values(block).join());
}

/** Returns the last commands of a terminal's text, each with its output. */
export function lastCommands(transcript: string): string {
  return transcript
    .replaceAll(ESCAPES, '')
    .split(BEFORE_PROMPT)
    .filter((part) => /^.*?[$#] +\S/.test(part))
    .slice(-MAX_COMMANDS)
    .flatMap((part) => {
      const lines = part.split('\n');
      return lines.length > 2 * KEPT_LINES + 1
        ? [...lines.slice(0, KEPT_LINES), '…', ...lines.slice(-KEPT_LINES)]
        : lines;
    })
    .join('\n');
}
