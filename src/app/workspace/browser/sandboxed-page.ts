/**
 * Turns a response into a document for a frame that runs no scripts and fetches nothing. The styles
 * and images, which came through the simulated network, are inlined. Links get inert addresses:
 * `about:blank#2` is the third link, and the component that shows the frame looks up its target.
 * The frame cannot submit forms, so their buttons become such links too.
 */
import type { PageView, PartView } from '../../../worker/protocol.ts';
import { compactDashboard } from './dashboard-style.ts';
import { type FormTarget, linkButtons } from './forms.ts';

/** An address, or the form that a button submits. */
export type LinkTarget = string | FormTarget;

export interface SandboxedPage {
  readonly html: string;
  readonly title: string;
  /** The targets of the page's links. */
  readonly links: readonly LinkTarget[];
  /** Whether the page declares that it has a dark theme. */
  readonly hasDarkTheme: boolean;
  /** Whether the page had scripts, which were removed. */
  readonly hasScripts: boolean;
}

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";
const POLICY_TAG = `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;

/**
 * Elements that would run code, fetch something or redirect; that hide links from the rewriting, in a
 * shadow root or another document; or that set a link's address later, as SVG animations can.
 */
const FORBIDDEN =
  'script, base, link, iframe, frame, frameset, fencedframe, object, embed, source, meta[http-equiv], ' +
  'template, set[attributeName$=href i], animate[attributeName$=href i]';

/** Attributes that send a request somewhere. */
const FORBIDDEN_ATTRIBUTES = /^(target|ping|download|action|formaction|formtarget|attributionsrc)$/;

/** How often the document is parsed again before it is shown as plain text. */
const PASSES_MAX = 4;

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
  for (const style of selectAll(page, 'style')) {
    compactDashboard(style);
    fitToPane(style);
  }
  for (const field of selectAll(page, 'input, textarea, select')) refuseAutofill(field);
  const hasScripts = page.querySelector('script') !== null;
  const doctype = page.doctype === null && form === 'html' ? '' : '<!DOCTYPE html>';
  const links: LinkTarget[] = [];
  const hasDarkTheme = selectAll(page, 'meta[name=color-scheme][content~=dark]').length > 0;
  const facts = { title: page.title, links, hasScripts, hasDarkTheme };
  linkButtons(selectAll(page, 'form'), (target) => {
    const action = absolute(target.action, url);
    return action && linkAddress(links.push({ ...target, action }) - 1);
  });
  // The frame parses the text again, and misnested markup can then become other elements. So the
  // text is accepted only once parsing it gives nothing to remove or rewrite.
  for (let [pass, parsed] = [0, page]; pass < PASSES_MAX; pass++) {
    disarm(parsed, url, links);
    const html = doctype + POLICY_TAG + parsed.documentElement.outerHTML;
    parsed = new DOMParser().parseFromString(html, 'text/html');
    parsed.head.firstElementChild?.remove();
    if (!disarm(parsed, url, links)) return { html, ...facts };
  }
  const source = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return { html: `${POLICY_TAG}<pre>${source}</pre>`, ...facts };
}

/** Lets a page of a fixed width, such as nginx's, wrap in a narrow pane. */
function fitToPane(style: Element): void {
  if (/body ?\{[^}]{0,200}\swidth: ?\d+(em|px)/.test(style.textContent))
    style.append('body { max-width: calc(100% - 16px) }');
}

/**
 * The frame has the site's origin, so a browser would fill in the user's real password or address,
 * and a submitted form is part of the session. Browsers ignore `off` for a password.
 */
function refuseAutofill(field: Element): void {
  field.setAttribute('autocomplete', field.matches('[type=password i]') ? 'new-password' : 'off');
}

/** Removes or rewrites whatever could leave the frame. Returns whether there was anything. */
function disarm(page: Document, base: string, links: LinkTarget[]): boolean {
  const forbidden = selectAll(page, FORBIDDEN);
  for (const each of forbidden) Element.prototype.remove.call(each);
  let isChanged = forbidden.length > 0;
  for (const element of selectAll(page, '*')) {
    // A form's fields hide its properties: `<input name=attributes>`.
    const names = Element.prototype.getAttributeNames.call(element);
    for (const name of names) {
      const isLink = /(^|:)href$/.test(name);
      if (!isLink && !FORBIDDEN_ATTRIBUTES.test(name)) continue;
      const old = Element.prototype.getAttribute.call(element, name) ?? '';
      const inert = isLink ? inertAddress(element, old.trim(), base, links) : undefined;
      if (inert === old) continue;
      isChanged = true;
      Element.prototype.removeAttribute.call(element, name);
      if (inert !== undefined) Element.prototype.setAttribute.call(element, 'href', inert);
    }
  }
  return isChanged;
}

/** An element's name can hide a document's methods: `<img name=querySelectorAll>`. */
const selectAll = (page: Document, selector: string): readonly Element[] => [
  ...Document.prototype.querySelectorAll.call(page, selector),
];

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

/** Returns the inert address for an `href`, and adds its target to `links`. Anchors keep working. */
function inertAddress(
  element: Element,
  reference: string,
  base: string,
  links: LinkTarget[],
): string | undefined {
  if (/^about:(blank#\d+$|srcdoc#)/.test(reference)) return reference;
  // SVG's `use` and `image` are no links. They may name a part of this page, or hold their data.
  const isDrawing = element instanceof SVGElement && !(element instanceof SVGAElement);
  if (isDrawing) return /^(#|data:image\/)/.test(reference) ? reference : undefined;
  if (reference.startsWith('#')) return `about:srcdoc${reference}`;
  const to = absolute(reference, base);
  return to === undefined ? undefined : linkAddress(links.push(to) - 1);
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
