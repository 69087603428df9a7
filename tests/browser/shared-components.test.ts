/** The keys and the focus of the components in src/app/ui, on a phone's screen. */
import '../../src/app/ui/theme.css';
import { mount, unmount } from 'svelte';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { askToConfirm } from '../../src/app/ui/ask-to-confirm.ts';
import Examples from './shared-components/Examples.svelte';

let events: string[];
const dialog = page.getByRole('dialog');
const field = page.getByRole('textbox');
const button = (name: string) => page.getByRole('button', { name, exact: true });
const clickOutside = () =>
  userEvent.click(document.body, { position: { x: 2, y: 300 }, force: true });

/** Presses keys, and returns the text that has the focus after each. */
async function press(...keys: string[]): Promise<string> {
  const texts = [];
  for (const key of keys) {
    await userEvent.keyboard(`{${key}}`);
    texts.push(document.activeElement?.textContent?.trim());
  }
  return texts.join(' ');
}

beforeEach(async () => {
  await page.viewport(390, 700);
  events = [];
  const props = { log: (event: string) => events.push(event) };
  const examples = mount(Examples, { target: document.body, props });
  return () => unmount(examples);
});

describe('Dialog', () => {
  it.each([
    ['Escape', () => press('Escape')],
    ['its close button', () => button('Close').click()],
    ['a click outside', clickOutside],
    ['its owner', () => button('done').click()],
  ])('takes the focus, and returns it when closed by %s', async (_, close) => {
    await button('dialog').click();
    expect(field.element()).toHaveFocus();
    await close();
    await expect.element(dialog).not.toBeInTheDocument();
    expect(button('dialog').element()).toHaveFocus();
    expect(events).toEqual([]);
  });

  it('ignores a click outside after the user has typed', async () => {
    await button('dialog').click();
    await userEvent.keyboard('Ada');
    await clickOutside();
    expect(field.element()).toHaveValue('Ada');
  });

  it('stays open if it needs an answer', async () => {
    await button('required').click();
    await press('Escape', 'Escape');
    await clickOutside();
    expect(dialog.element()).toBeVisible();
    expect(button('Close').query()).toBeNull();
  });

  it('closes when the element around it is hidden', async () => {
    await button('dialog').click();
    document.body.hidden = true;
    onTestFinished(() => void (document.body.hidden = false));
    await expect.poll(() => document.querySelector('dialog')).toBeNull();
  });

  it('keeps its buttons in view when the content is long', async () => {
    await button('dialog').click();
    await expect.element(button('Close')).toBeInViewport({ ratio: 0.99 });
    await expect.element(button('done')).toBeInViewport({ ratio: 0.99 });
  });
});

it.each([
  [['Enter'], false],
  [['Escape'], false],
  [['Tab', 'Enter'], true],
])('askToConfirm answers the keys %j with %s', async (keys, expected) => {
  const answer = askToConfirm('Remove Ada', 'Are you sure?');
  await expect.element(button('Cancel')).toHaveFocus();
  await press(...keys);
  expect(await answer).toBe(expected);
  await expect.poll(() => document.querySelector('dialog')).toBeNull();
});

it('Tabs selects with the arrow keys, Home and End, and is one stop for Tab', async () => {
  await page.getByRole('tab', { name: 'one' }).click();
  expect(await press('ArrowLeft', 'ArrowRight', 'End', 'Home', 'ArrowRight', 'Tab')).toBe(
    'three one three one two dialog',
  );
  expect(page.getByRole('tab', { selected: true }).element()).toHaveTextContent('two');
});

describe.each(['menu', 'popover'])('a %s', (name) => {
  const card = () => document.querySelector<HTMLElement>('.floating');

  beforeEach(async () => {
    if (name === 'popover') await button('dialog').click();
    await button(name).click();
  });

  it('opens inside the window', async () => {
    await expect.element(card()).toBeInViewport({ ratio: 0.99 });
    expect(card()?.offsetTop).toBeGreaterThan(0);
  });

  it('moves with the arrow keys, Home and End, and chooses with Enter', async () => {
    expect(await press('ArrowUp', 'ArrowDown', 'End', 'Home', 'ArrowDown', 'Enter')).toBe(
      `three one three one two ${name}`,
    );
    expect(events).toEqual(['two']);
    expect(card()).toBeNull();
  });

  it('is all that Escape closes, and returns the focus', async () => {
    expect(await press('Escape')).toBe(name);
    expect(events).toEqual([]);
    expect(card()).toBeNull();
  });

  it.each([
    ['Tab', () => press('End', 'Tab')],
    ['a click elsewhere', () => page.getByRole(name === 'menu' ? 'tablist' : 'heading').click()],
  ])('closes when left by %s', async (_, leave) => {
    await leave();
    expect(card()).toBeNull();
  });
});
