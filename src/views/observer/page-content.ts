/** Decodes HTTP responses for display: text as text, images as data URLs. */
import { legacyHookDecode, normalizeEncoding } from '@exodus/bytes/encoding-browser.js';
import { charsetInHtml, charsetOf } from '../../lib/web/charset.ts';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import { byteLength, bytesOf } from '../../kernel/bytes.ts';
import type { Subresource, PageResponse } from '../../programs/browser/record.ts';
import type { PageContent, PartView } from '../queries/browser-view.ts';

/** The size limit for a page, and for all its images and stylesheets together. */
const maxBytes = 2 * 1024 * 1024;

export function contentOf({ body, headers }: PageResponse): PageContent {
  const bytes = byteLength(body);
  const given = headers['content-type'] ?? '';
  const type = (given === '' ? sniffType(body) : given).replace(/;.*/s, '').trim().toLowerCase();
  if (bytes > maxBytes) return { type, bytes, form: 'too-large' };
  if (type.startsWith('image/')) return { type, bytes, form: 'image', text: dataUrl(type, body) };
  if (/^text\/html$|xhtml/.test(type))
    return {
      type,
      bytes,
      form: 'html',
      text: decode(body, charsetOf(given) ?? charsetInHtml(body)),
    };
  if (/^text\/|json|xml|javascript/.test(type))
    return { type, bytes, form: 'text', text: decode(body, charsetOf(given)) };
  return { type, bytes, form: 'file' };
}

/** Returns the views of a page's images and stylesheets, up to the size limit. */
export function partViews(parts: readonly Subresource[]): readonly PartView[] {
  let bytes = 0;
  return parts.flatMap(({ kind, reference, type, body }) => {
    bytes += byteLength(body);
    if (bytes > maxBytes) return [];
    const text = kind === 'image' ? dataUrl(type.replace(/;.*/s, ''), body) : body;
    return [{ kind, reference, text }];
  });
}

const dataUrl = (type: string, body: string): string => `data:${type};base64,${encodeBase64(body)}`;

/** Guesses a missing content type, roughly as the MIME Sniffing Standard does. */
function sniffType(body: string): string {
  const start = body.slice(0, 1024);
  if (
    /^\s*<(!doctype html|!--|html|head|title|body|script|style|table|iframe|h1|div|font|a|b|p|br)[\s>]/i.test(
      start,
    )
  )
    return 'text/html';
  if (start.includes('PNG\r\n')) return 'image/png';
  if (start.startsWith('GIF8')) return 'image/gif';
  // oxlint-disable-next-line no-control-regex
  return /[\0-\b\x0e-\x1a\x1c-\x1f]/.test(start) ? 'application/octet-stream' : 'text/plain';
}

/** Text is UTF-8, unless a byte order mark or a known charset declares another encoding. */
const decode = (body: string, charset = ''): string =>
  legacyHookDecode(bytesOf(body), normalizeEncoding(charset) ?? 'utf-8');
