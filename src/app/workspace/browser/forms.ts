/**
 * Forms in a frame that may not submit any. Each submit button is put inside a link. When that link
 * is followed, the page around the frame reads the fields and makes a simulated request.
 */
import { type FormFields, formRequest, type FormRequest } from '../../../lib/web/html-form.ts';

export interface FormTarget {
  readonly action: string;
  readonly method: string;
  /** The button's own name and value, if it has a name. */
  readonly fields: FormFields;
  readonly isValidated: boolean;
}

const BUTTONS = 'button:not([type=button i], [type=reset i]), input[type=submit i]';
const BUTTON_LINK = 'a[data-submits]';

// A form's fields hide its methods: `<input name=querySelectorAll>`.
const attributeOf = (element: Element, name: string): string | null =>
  Element.prototype.getAttribute.call(element, name);
const inside = <Found extends Element>(element: Element, selector: string): Found[] =>
  [...Element.prototype.querySelectorAll.call(element, selector)] as Found[];

/** Puts the forms' submit buttons into links. `addressOf` returns the inert address for a target. */
export function linkButtons(
  forms: readonly Element[],
  addressOf: (target: FormTarget) => string | undefined,
): void {
  for (const form of forms) {
    // Enter also submits a form that has no button.
    if (inside(form, BUTTONS).length === 0)
      Element.prototype.insertAdjacentHTML.call(form, 'beforeend', '<button hidden></button>');
    for (const button of inside<HTMLButtonElement>(form, BUTTONS)) {
      const setting = (name: string) =>
        attributeOf(button, `form${name}`) ?? attributeOf(form, name);
      if (button.disabled || !(button instanceof HTMLElement)) continue;
      const address = addressOf({
        action: setting('action') ?? '',
        method: setting('method') ?? 'GET',
        fields: button.name === '' ? [] : [[button.name, button.value]],
        isValidated: setting('novalidate') === null,
      });
      if (address !== undefined) wrapInLink(button, address);
    }
  }
}

function wrapInLink(button: HTMLButtonElement, address: string): void {
  const link = document.createElement('a');
  // The link joins the inert document first, so that the button never belongs to this one.
  button.before(link);
  link.append(button);
  link.href = address;
  link.dataset['submits'] = '';
  link.setAttribute('role', 'button');
  link.setAttribute('aria-label', button.textContent.trim() || button.value || 'Submit');
  link.style.cssText = `display: ${button.hidden ? 'none' : 'inline-block'}; color: inherit; text-decoration: none`;
  // Clicks and the focus go to the link.
  button.setAttribute('inert', '');
  button.setAttribute('aria-hidden', 'true');
}

/** Returns the address of the button that a key presses: Enter in a field, or Space on the button. */
export function linkForKey({ key, target, isComposing }: KeyboardEvent): string | undefined {
  const element = target as HTMLInputElement;
  if (key === ' ' && Element.prototype.matches.call(element, BUTTON_LINK))
    return attributeOf(element, 'href') ?? undefined;
  if (key !== 'Enter' || isComposing || element.localName !== 'input' || !element.form)
    return undefined;
  return inside(element.form, BUTTON_LINK)[0]?.getAttribute('href') ?? undefined;
}

/** Returns the request for a button's link. Returns undefined if a field is not valid. */
export function requestOf(
  page: Document,
  address: string,
  { action, method, fields, isValidated }: FormTarget,
): FormRequest | undefined {
  const link = Document.prototype.querySelector.call(page, `${BUTTON_LINK}[href="${address}"]`);
  const form = link?.closest('form');
  if (!form || (isValidated && !HTMLFormElement.prototype.reportValidity.call(form)))
    return undefined;
  const typed: [string, string][] = [];
  new FormData(form).forEach((value, name) =>
    typed.push([name, typeof value === 'string' ? value : value.name]),
  );
  return formRequest(action, method, [...typed, ...fields]);
}

const fieldsOf = (page: Document): HTMLInputElement[] =>
  [
    ...Document.prototype.querySelectorAll.call(page, 'input:not([type=file i]), select, textarea'),
  ] as HTMLInputElement[];

/** The fields of the last page. The frame is rebuilt when the user comes back from the console. */
let saved: { readonly key: string; readonly fields: readonly [string, boolean][] } | undefined;

/** @param key identifies one load of a page. */
export function saveFields(page: Document, key: string): void {
  saved = { key, fields: fieldsOf(page).map(({ value, checked }) => [value, checked]) };
}

export function restoreFields(page: Document, key: string): void {
  if (saved?.key !== key) return;
  for (const [index, field] of fieldsOf(page).entries()) {
    const [value, checked] = saved.fields[index] ?? [field.value, field.checked];
    if (field.value !== value) field.value = value;
    if (field.checked !== checked) field.checked = checked;
  }
}
