/** The window widths at which the layout changes: the largest of each kind, in pixels. */
const WIDTHS: Readonly<Record<string, number>> = {
  'small-phone': 385,
  /** Less than a phone in landscape, and than a figure at its default size. */
  'upright-phone': 560,
  phone: 640,
  tablet: 1000,
  'small-laptop': 1199,
};

/** Replaces names such as `(--phone)` and `(--above-phone)` in a media query with widths. */
export const resolveWidths = (query: string): string =>
  query.replaceAll(/\(--(above-)?([\w-]+)\)/g, (_, above: string | undefined, name: string) => {
    const width = WIDTHS[name];
    if (width === undefined) throw new Error(`no width is named ${name}`);
    return above ? `(min-width: ${width + 1}px)` : `(max-width: ${width}px)`;
  });
