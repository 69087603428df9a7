/** Builds HTML and XML. A pack's texts are untrusted, so every interpolated string is escaped. */

export interface Markup {
  readonly source: string;
}

type Content = Markup | string | number | false | undefined | readonly Content[];

/** Fills a template. `false` and `undefined` add nothing. */
export const markup = (parts: TemplateStringsArray, ...values: readonly Content[]): Markup => ({
  source: String.raw({ raw: parts }, ...values.map(sourceOf)),
});

function sourceOf(content: Content): string {
  if (content === undefined || content === false) return '';
  if (typeof content !== 'object')
    return String(content).replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return 'source' in content ? content.source : content.map(sourceOf).join('');
}
