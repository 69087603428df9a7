/**
 * Turns a response into a document for a frame that runs no scripts and fetches nothing. The styles
 * and images, which came through the simulated network, are inlined. Links get inert addresses:
 * `about:blank#2` is the third link, and the component that shows the frame looks up its target.
 */
import type { PageView, PartView } from '../../worker/protocol.ts';

export interface SandboxedPage {
  readonly html: string;
  readonly title: string;
  /** The targets of the page's links. */
  readonly links: readonly string[];
  /** Whether the page had scripts, which were removed. */
  readonly hasScripts: boolean;
}

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";

/** Elements that would run code, fetch something or redirect. */
const FORBIDDEN = 'script, base, link, iframe, frame, object, embed, source, meta[http-equiv]';

const linkAddress = (number: number): string => `about:blank#${number}`;

/** Returns the number of the link with this inert address. */
export function linkNumber(address: string): number | undefined {
  const number = /^about:blank#(\d+)$/.exec(address)?.[1];
  return number === undefined ? undefined : Number(number);
}

export function sandboxPage({ url, content, parts = [] }: PageView): SandboxedPage {
  const { form, text = '' } = content ?? {};
  const page = new DOMParser().parseFromString(form === 'html' ? text : '', 'text/html');
  if (form === 'text') showText(page, text);
  if (form === 'image') showImage(page, text);
  else inlineParts(page, parts);
  const hasScripts = page.querySelector('script') !== null;
  for (const each of page.querySelectorAll(FORBIDDEN)) each.remove();
  const links = [...page.querySelectorAll('[href]')].flatMap(linkRewriter(url));
  const policy = page.createElement('meta');
  policy.httpEquiv = 'Content-Security-Policy';
  policy.content = POLICY;
  page.head.prepend(policy);
  const doctype = page.doctype === null && form === 'html' ? '' : '<!DOCTYPE html>';
  const html = doctype + page.documentElement.outerHTML;
  return { html, title: page.title, links, hasScripts };
}

function showText(page: Document, text: string): void {
  const shown = page.createElement('pre');
  shown.style.cssText = 'overflow-wrap: anywhere; white-space: pre-wrap';
  shown.textContent = text;
  page.body.append(shown);
}

function showImage(page: Document, address: string): void {
  const image = page.createElement('img');
  image.src = address;
  page.body.style.cssText = 'display: grid; place-items: center; height: 100vh; margin: 0';
  image.style.cssText = 'max-width: 100%; max-height: 100vh';
  page.body.append(image);
}

function inlineParts(page: Document, parts: readonly PartView[]): void {
  const texts = new Map(parts.map(({ kind, reference, text }) => [`${kind} ${reference}`, text]));
  for (const link of page.querySelectorAll('link[rel~=stylesheet i]')) {
    const style = page.createElement('style');
    style.textContent = texts.get(`style ${link.getAttribute('href')?.trim()}`) ?? '';
    style.media = link.getAttribute('media') ?? '';
    link.replaceWith(style);
  }
  for (const image of page.querySelectorAll('img')) {
    const reference = image.getAttribute('src')?.trim() ?? '';
    image.removeAttribute('srcset');
    if (reference.startsWith('data:')) continue;
    const text = texts.get(`image ${reference}`);
    if (text === undefined) showPlaceholder(image, reference);
    else image.src = text;
  }
}

/** Replaces an image that was not loaded with an outline and its name. */
function showPlaceholder(image: HTMLImageElement, reference: string): void {
  image.removeAttribute('src');
  image.alt ||= reference.replace(/^.*\//, '');
  image.style.outline = '1px dashed #888';
}

/** Returns a function that gives each link its inert address. In-page anchors keep working. */
function linkRewriter(base: string): (element: Element) => string[] {
  let count = 0;
  return (element) => {
    const reference = element.getAttribute('href')?.trim() ?? '';
    for (const name of ['target', 'ping', 'download']) element.removeAttribute(name);
    const to = reference.startsWith('#') ? undefined : absolute(reference, base);
    if (to !== undefined) element.setAttribute('href', linkAddress(count++));
    else if (reference.startsWith('#')) element.setAttribute('href', `about:srcdoc${reference}`);
    else element.removeAttribute('href');
    return to === undefined ? [] : [to];
  };
}

function absolute(reference: string, base: string): string | undefined {
  try {
    const to = new URL(reference, /^\w+:\/\//.test(base) ? base : `http://${base}`);
    return /^https?:$/.test(to.protocol) ? to.href : undefined;
  } catch {
    // An invalid URL.
    return undefined;
  }
}
