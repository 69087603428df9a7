/** The search field and its list of results. */
import type { LessonLanguage } from '../../../src/lib/languages.ts';
import { texts } from '../texts.ts';
import { createSearch, type Search, type SearchEntry, type SearchResult } from './search-index.ts';

const EXCERPT_LENGTH = 150;

export function connectSearch(box: HTMLElement): void {
  const field = box.querySelector('input') as HTMLInputElement;
  const status = box.querySelector('p') as HTMLElement;
  const list = box.querySelector('ol') as HTMLElement;
  const text = texts[box.dataset['language'] as LessonLanguage];
  let loading: Promise<Search | undefined> | undefined;

  function show(message: string, results: readonly SearchResult[] = []): void {
    status.textContent = message.replace('{count}', String(results.length));
    list.replaceChildren(...results.map((result) => renderResult(result, field.value)));
  }

  async function update(): Promise<void> {
    const isEmpty = (): boolean => field.value.trim() === '';
    show(isEmpty() ? '' : text.searching);
    loading ??= loadSearch(box.dataset['entries'] ?? '').catch(() => (loading = undefined));
    const search = await loading;
    if (isEmpty() || status.textContent !== text.searching) return;
    if (!search) return show(text.failed);
    const { results, hasAllWords } = search(field.value);
    if (results.length === 0) show(text.nothing);
    else show(hasAllWords ? text.found : text.similar, results);
  }

  function press(event: KeyboardEvent): void {
    // Safari reports the key that ends an input method's text only by this code.
    if (event.isComposing || event.keyCode === 229) return;
    const stops = [field, ...list.querySelectorAll('a')];
    const at = stops.findIndex((stop) => stop === event.target);
    if (event.key === 'ArrowDown') stops[at + 1]?.focus();
    else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
    else if (event.key === 'Enter' && at === 0) stops[1]?.click();
    else if (event.key === 'Escape') {
      field.focus();
      show('');
    } else return;
    event.preventDefault();
  }

  for (const type of ['focus', 'input']) field.addEventListener(type, () => void update());
  box.addEventListener('keydown', press);
  addEventListener('click', ({ target }) => target !== field && setTimeout(show, 0, ''));
  addEventListener('focusin', ({ target }) => box.contains(target as Node) || show(''));
  box.classList.add('ready');
}

async function loadSearch(addresses: string): Promise<Search> {
  const download = async (url: string): Promise<SearchEntry[]> => (await fetch(url)).json();
  return createSearch((await Promise.all([...new Set(addresses.split(' '))].map(download))).flat());
}

function element(tag: string, properties: object, ...children: (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

function renderResult(result: SearchResult, query: string): HTMLElement {
  const { address, page, title, text, tag, terms } = result;
  // Terms have only letters, digits and dashes.
  const words = terms.map((term) => (/^\w/.test(term) ? `\\b${term}\\b` : term));
  const pattern = new RegExp(`(${words.join('|')})`, 'i');
  const phraseAt = text.toLowerCase().indexOf(query.trim().toLowerCase());
  const start = Math.max(0, (phraseAt < 0 ? text.search(pattern) : phraseAt) - 30);
  const end = start + EXCERPT_LENGTH;
  const excerpt = `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
  const parts = excerpt
    .split(pattern)
    .map((part, at) => (at % 2 ? element('mark', {}, part) : part));
  const heading = [element('b', { lang: tag }, title), ' ', element('small', {}, page)];
  const link = element(
    'a',
    { href: address },
    ...heading,
    element('span', { lang: tag }, ...parts),
  );
  return element('li', {}, link);
}
