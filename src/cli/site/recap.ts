/** Renders a lesson's recap as HTML. */
import type { LessonModule } from '../../lesson/course.ts';
import { isCode, textOfSpan } from '../../lesson/plain-text.ts';
import { withNames } from '../../lesson/read/index.ts';
import { recapOf } from '../../lesson/read/words-file.ts';
import type { Block, Span } from '../../lesson/words.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import { type Markup, markup } from './markup.ts';

type Names = Readonly<Record<string, string>>;

/** Returns undefined if there is no recap, and for a challenge, whose recap would name the cause. */
export function renderRecap(
  { lesson, words }: LessonModule,
  language: LessonLanguage,
): Markup | undefined {
  const { recap } = words[language];
  if (recap === undefined || lesson.kind === 'challenge') return undefined;
  // Only a running cluster knows its objects' names.
  const names = Object.fromEntries(Object.keys(lesson.names).map((name) => [name, '…']));
  return markup`${recap.blocks.map((block) => renderBlock(block, names))}`;
}

function renderBlock(block: Block, names: Names): Markup {
  const render = (spans: readonly Span[]) => spans.map((span) => renderSpan(span, names));
  if ('text' in block) return markup`<p>${render(block.text)}</p>\n`;
  if ('list' in block) {
    const items = block.list.map((spans) => markup`<li>${render(spans)}</li>\n`);
    return block.isOrdered ? markup`<ol>${items}</ol>\n` : markup`<ul>${items}</ul>\n`;
  }
  if ('listing' in block) return markup`<pre><code>${renderListing(block)}</code></pre>\n`;
  const action = 'command' in block ? block.command : 'fault' in block ? block.fault : block.visit;
  return markup`<pre><code>${withNames(action, names)}</code></pre>\n`;
}

/** Puts each command's comment above it, to fit a phone. Any other listing stays as it is. */
function renderListing(block: Extract<Block, { listing: string }>): Markup {
  const { commands } = recapOf([block]);
  if (commands.length === 0 || commands.some(({ comment }) => comment === ''))
    return markup`${block.listing}`;
  const lines = commands.map(
    ({ command, comment }) =>
      markup`<span class="command"><span class="quiet"># ${comment}</span>\n${renderCode(command)}\n</span>`,
  );
  return markup`${lines}`;
}

/** Keeps each flag on one line: after a line break, `--port` would read as `-- port`. */
const renderCode = (code: string): (Markup | string)[] =>
  code
    .split(/(\s+)/)
    .map((word) => (word.startsWith('-') ? markup`<span class="flag">${word}</span>` : word));

function renderSpan(span: Span, names: Names): Markup {
  const text = withNames(textOfSpan(span), names);
  if (typeof span === 'string' || 'mention' in span) return markup`${text}`;
  if (isCode(span)) return markup`<code>${renderCode(text)}</code>`;
  if ('link' in span) return markup`<a href="${span.href}">${text}</a>`;
  return 'strong' in span ? markup`<strong>${text}</strong>` : markup`<em>${text}</em>`;
}
