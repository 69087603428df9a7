import { expect, test } from 'vitest';
import { sandboxPage } from '../../src/app/workspace/browser/sandboxed-page.ts';

test("a simulated form does not invite the browser's saved passwords", () => {
  const text = `<form><input name=user autocomplete=username>
    <input type=PASSWORD name=password autocomplete=current-password></form>`;
  const { html } = sandboxPage({ url: 'http://shop/', content: { form: 'html', text } });
  const fields = new DOMParser().parseFromString(html, 'text/html').querySelectorAll('input');
  expect([...fields].map(({ autocomplete }) => autocomplete)).toEqual(['off', 'new-password']);
});
