<script lang="ts">
  /** One lesson's part of the cheat sheet. */
  import { addressOfLesson } from '../../route/address.ts';
  import { copyText } from '../../ui/clipboard.ts';
  import { textOfSpan } from '../../../worker/for-lessons.ts';
  import Button from '../../ui/Button.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { notify } from '../../ui/notices.svelte.ts';
  import type { SheetSection } from './cheat-sheet.ts';
  import { contents } from './entries.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import Highlighted from './Highlighted.svelte';
  import type { QueryWord } from './match.ts';
  import { linkTarget } from './state.svelte.ts';
  import { messages } from './messages.ts';

  let { section, query }: { section: SheetSection; query: readonly QueryWord[] } = $props();

  const COPIED_MS = 2_000;

  let copied = $state<string | undefined>();

  $effect(() => {
    if (copied === undefined) return;
    const timer = setTimeout(() => (copied = undefined), COPIED_MS);
    return () => clearTimeout(timer);
  });

  async function copy(command: string, button: HTMLElement): Promise<void> {
    if (await copyText(command)) {
      copied = command;
    } else {
      const code = button.parentElement?.querySelector('code');
      if (code) getSelection()?.selectAllChildren(code);
      notify(messages.current.copyFailed, 'bad');
    }
  }
</script>

<article>
  <h2>
    <a href={addressOfLesson(section.id)} target={linkTarget()}>
      {contents.byId.get(section.id)?.title[i18n.lessonLanguage]}
    </a>
  </h2>
  <div class="parts">
    {#if section.terms.length + section.facts.length > 0}
      <div>
        {#if section.facts.length > 0}
          <h3>{messages.current.facts}</h3>
          <ul class="facts">
            {#each section.facts as spans, at (at)}
              <li>
                {#each spans as span, index (index)}
                  {@const has = (key: string) => typeof span === 'object' && key in span}
                  {#if has('code') || has('label')}<code>
                      <Highlighted text={textOfSpan(span)} {query} />
                    </code>{:else if has('strong')}<b>
                      <Highlighted text={textOfSpan(span)} {query} />
                    </b>{:else}<Highlighted text={textOfSpan(span)} {query} />{/if}
                {/each}
              </li>
            {/each}
          </ul>
        {/if}
        {#if section.terms.length > 0}
          <h3>{messages.current.terms}</h3>
          <dl>
            {#each section.terms as { name, definition }, at (at)}
              <div>
                <dt><Highlighted text={name} {query} /></dt>
                <dd><Highlighted text={definition} {query} /></dd>
              </div>
            {/each}
          </dl>
        {/if}
      </div>
    {/if}
    <div>
      {#if section.commands.length > 0}
        <h3>{messages.current.commands}</h3>
        <ul class="commands">
          {#each section.commands as { command, comment } (command)}
            <li>
              <code><Highlighted text={command} {query} isCommand /></code>
              <span><Highlighted text={comment} {query} /></span>
              <Button
                class={['screen-only', { copied: copied === command }]}
                aria-label={messages.current.copy(command)}
                onclick={(event) => void copy(command, event.currentTarget)}
              >
                {#if copied === command}<Icon name="tick" />{:else}<CatalogueIcon
                    name="copy"
                  />{/if}
              </Button>
            </li>
          {/each}
        </ul>
        <p class="unseen" role="status">{copied === undefined ? '' : messages.current.copied}</p>
      {/if}
      {#if section.links.length > 0}
        <h3>{messages.current.documentation}</h3>
        <ul class="links">
          {#each section.links as { link, href }, at (at)}
            <li><a {href} target="_blank" rel="noopener">{link}</a></li>
          {/each}
        </ul>
      {/if}
    </div>
  </div>
</article>

<style>
  article {
    margin-bottom: 44px;
    font-size: 14px;
  }
  h2 {
    padding-bottom: 10px;
    border-bottom: 1px solid var(--hairline);
  }
  h2 a {
    color: inherit;
    text-decoration: none;
  }
  h2 a:hover {
    text-decoration: underline;
  }
  .parts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 340px), 1fr));
    gap: 0 40px;
  }
  h3 {
    margin: 16px 0 6px;
    color: var(--quiet);
    font-size: var(--type-small);
    font-weight: 600;
  }
  dl,
  dd,
  ul {
    margin: 0;
    padding: 0;
  }
  dl > div,
  .facts li {
    margin-bottom: 6px;
  }
  dl > div {
    display: grid;
    grid-template-columns: 8.5em minmax(0, 1fr);
    column-gap: 12px;
  }
  dt,
  .facts :global(b) {
    font-weight: 640;
  }
  .facts {
    padding-left: 18px;
  }
  .facts li::marker {
    color: var(--rim);
  }
  .commands {
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    list-style: none;
  }
  .commands li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    column-gap: 8px;
    padding: 7px 8px 7px 14px;
  }
  .commands li + li {
    border-top: 1px solid var(--hairline);
  }
  dt,
  code {
    overflow-wrap: anywhere;
  }
  .commands span {
    color: var(--quiet);
    font-size: 0.93em;
  }
  .commands :global(.button) {
    grid-area: 1 / 2 / 3;
  }
  .commands :global(.button.copied) {
    color: var(--ready);
  }
  .links {
    list-style: none;
  }
  .links a {
    color: var(--accent);
    line-height: 24px;
    text-underline-offset: 3px;
  }
  @media print {
    article {
      margin-bottom: 14pt;
      font-size: 8.5pt;
      line-height: 1.35;
      break-inside: avoid;
    }
    h2 {
      padding-bottom: 2pt;
      font-size: 11.5pt;
    }
    .parts {
      grid-template-columns: 1fr 1fr;
      column-gap: 16pt;
    }
    h3 {
      margin: 5pt 0 2pt;
      font-size: 7.5pt;
    }
    dl > div,
    .facts li {
      margin-bottom: 2pt;
    }
    .commands {
      border-radius: 4pt;
    }
    .commands li {
      grid-template-columns: minmax(0, 1fr);
      padding: 2pt 5pt;
    }
    .links a {
      line-height: inherit;
      text-decoration: none;
    }
    .links a::after {
      content: attr(href);
      display: block;
      color: var(--quiet);
      font-size: 7pt;
      overflow-wrap: anywhere;
    }
  }
</style>
