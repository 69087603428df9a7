/** Reads the encoding that a content type or an HTML page declares. */

export const charsetOf = (contentType: string): string | undefined =>
  /charset\s*=\s*["']?([\w-]+)/i.exec(contentType)?.[1];

export const charsetInHtml = (html: string): string | undefined =>
  charsetOf(/<meta\b[^>]*charset[^>]*>/i.exec(html.slice(0, 1024))?.[0] ?? '');
