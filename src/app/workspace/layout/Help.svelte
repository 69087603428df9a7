<script lang="ts">
  /** The help dialog: shortcuts, the legend of the cluster view, and settings. */
  import type { Snippet } from 'svelte';
  import { currentRelease } from '../../../lib/release.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import ReportBug from './ReportBug.svelte';
  import { settings } from '../../state/settings.svelte.ts';
  import { helpMessages, type HelpTopic } from './help-messages.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import ManualLink from '../../ui/ManualLink.svelte';

  let { isOpen = $bindable(false), topics }: { isOpen: boolean; topics: readonly HelpTopic[] } =
    $props();

  const messages = $derived({ ...i18n.current, ...helpMessages.current });

  type Keys = readonly (readonly [string, keyof typeof messages])[];
  const isApple = /Mac|iPhone|iPad/.test(navigator.platform);
  const EVERYWHERE: Keys = [
    [isApple ? '⌘ Z' : 'Ctrl Z', 'keyUndo'],
    ['F6', 'keyArea'],
    [isApple ? '⌥ M' : 'Alt M', 'keyMaximise'],
    ['F8', 'sentenceNext'],
    ['Shift F8', 'sentenceBefore'],
    ['F9', 'keyNextStep'],
    ['Alt ↑  ↓', 'keyOutput'],
    ['←  →', 'keyNames'],
    ['Esc', 'keyEscape'],
  ];
  const TERMINALS: Keys = [
    ['Enter', 'newTerminal'],
    ['O', 'keyNextTerminal'],
    ['V', 'keySplit'],
    ['Q', 'keyCloseTerminal'],
  ];
  const IN_CLUSTER_VIEW: Keys = [
    ['Enter', 'keyInspect'],
    ['Shift F10', 'keyActions'],
    ['z', 'zoomTo'],
    ['0', 'zoomFit'],
    ['k', 'keyPlay'],
    [',  .', 'keyStep'],
    ['c  e', 'keyPanes'],
    ['p', 'keyPresent'],
    ['t  l', 'keyLooks'],
    ['?', 'keyHelp'],
  ];
  /** Each legend text with its sample drawing. */
  const LEGEND: readonly (readonly [keyof typeof messages, Snippet])[] = [
    ['legendTank', tank],
    ['legendRim', capsule],
    ['legendDone', shell],
    ['legendAnchor', anchor],
    ['legendFlag', flag],
    ['legendBuoy', buoy],
    ['legendLines', lines],
    ['legendRing', ring],
    ['legendWater', water],
    ['legendGlow', glow],
    ['legendTicks', ticks],
    ['legendVisitors', visitors],
  ];
</script>

{#snippet table(keys: Keys)}
  <dl>
    {#each keys as [key, word] (key)}
      <dt><kbd>{key}</kbd></dt>
      <dd>{messages[word]}</dd>
    {/each}
  </dl>
{/snippet}
{#snippet capsule()}
  <rect class="pod" x="2" y="3" width="36" height="18" rx="9" />
{/snippet}
{#snippet tank()}
  <path
    class="tank"
    d="M4 1V17a6 6 0 0 0 6 6H30a6 6 0 0 0 6-6V1M20 23L36 7M27 23L36 14M20 16L34 2"
  />
{/snippet}
{#snippet shell()}
  <rect class="tank" x="2" y="3" width="36" height="18" rx="9" />
  <rect class="tank" x="5" y="6" width="30" height="12" rx="6" />
{/snippet}
{#snippet glow()}
  <rect x="2" y="5" width="36" height="14" rx="7" stroke="var(--accent)" fill="var(--selection)" />
{/snippet}
{#snippet ticks()}
  <path class="line" d="M2 20H38M7 16V4h6v5H7" />
  {#each ['ready', 'warning', 'failed'] as colour, at (colour)}
    <path d="M{20 + 7 * at} 16V8" stroke="var(--{colour})" stroke-width="2" />
  {/each}
{/snippet}
{#snippet visitors()}
  <path d="M2 6H38V20H2z" fill="var(--ready)" fill-opacity="0.38" />
  <path d="M26 3V20" stroke="var(--failed)" stroke-width="3" />
{/snippet}
{#snippet anchor()}
  <path
    class="line"
    d="M12 4.500a2 2 0 1 1-.01 0M12 8.500V19M8.500 11h7M6.500 14c.5 3 2.500 5 5.500 5s5-2 5.500-5"
  />
  <rect class="pod" x="24" y="6" width="12" height="12" rx="3.500" />
  <rect class="core" x="28" y="10" width="4" height="4" rx="1.200" />
{/snippet}
{#snippet flag()}
  <rect class="flag" x="2" y="5" width="36" height="14" rx="4" />
{/snippet}
{#snippet lines()}
  <path class="owner-line" d="M10 1C10 14 4 10 4 23M10 1C10 14 16 10 16 23" />
  <path class="selects" d="M30 1C30 14 24 10 24 23" />
  <path class="selects missed" d="M30 1C30 14 36 10 36 23" />
{/snippet}
{#snippet ring()}
  <circle class="rail" cx="20" cy="12" r="9" />
  <path class="left" d="M20 3A9 9 0 1 1 11 12" />
{/snippet}
{#snippet water()}
  <path class="tank" d="M4 1V17a6 6 0 0 0 6 6H30a6 6 0 0 0 6-6V1" />
  <path class="sea" d="M4 12H36V17a6 6 0 0 1-6 6H10a6 6 0 0 1-6-6Z" />
  <path class="level" d="M4 12H36" />
{/snippet}
{#snippet buoy()}
  <circle class="buoy" cx="20" cy="12" r="8" />
{/snippet}

<Dialog title={messages.helpTitle} width={780} onclose={() => (isOpen = false)}>
  {#snippet tools()}
    <span class="small">{messages.appName} {currentRelease}</span>
    <a class="small" href="licences.txt" target="_blank" rel="noopener">{messages.licences}</a>
  {/snippet}
  <p>{messages.helpIntro}</p>
  <nav aria-label={messages.manual}>
    <b>{messages.manual}</b>
    {#each topics as topic (topic)}<ManualLink
        to={topic}
        text={messages.manualTopics[topic]}
      />{/each}
  </nav>
  <div class="columns">
    <section>
      <h3>{messages.closeUp}</h3>
      <p>{messages.closeUpLegend}</p>
      <h3>{messages.legend}</h3>
      <ul>
        {#each LEGEND as [word, sign] (word)}
          <li>
            <svg viewBox="0 0 40 24" aria-hidden="true">{@render sign()}</svg>
            {messages[word]}
          </li>
        {/each}
      </ul>
    </section>
    <section>
      <h3>{messages.shortcuts}</h3>
      <p>{messages.keysType}</p>
      {@render table(EVERYWHERE)}
      <p class="small">{messages.consoleKeys}</p>
      <h3>{messages.keysOfTerminals(isApple ? '⌥ ⇧' : 'Alt+Shift')}</h3>
      {@render table(TERMINALS)}
      <h3>{messages.keysOnStage}</h3>
      {@render table(settings.hasSingleKeys ? IN_CLUSTER_VIEW : IN_CLUSTER_VIEW.slice(0, 3))}
      <h3>{messages.settings}</h3>
      <label>
        <input type="checkbox" bind:checked={settings.hasSingleKeys} />
        {messages.singleKeys}
      </label>
      <label>
        <input type="checkbox" bind:checked={settings.isMotionReduced} />
        {messages.reduceMotion}
      </label>
      <label>
        <input type="checkbox" bind:checked={settings.isPlainConsole} />
        {messages.plainTextHint}
      </label>
    </section>
  </div>
  <ReportBug />
</Dialog>

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 18px;
  }
  h3 {
    margin: 16px 0 6px;
    font-size: var(--type-small);
    font-weight: 560;
    color: var(--quiet);
  }
  .columns {
    display: grid;
    grid-template-columns: 3fr 2fr;
    gap: 32px;
    font-size: var(--type);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: 40px 1fr;
    gap: 12px;
    align-items: center;
    margin: 8px 0;
  }
  li svg {
    width: 40px;
    height: 24px;
    fill: none;
    stroke-width: 1.5;
  }
  .pod {
    fill: var(--lit);
    stroke: var(--ready);
  }
  .core {
    fill: var(--ready);
  }
  .line {
    stroke: var(--quiet);
    stroke-linecap: round;
  }
  .flag {
    fill: var(--hue-2);
  }
  .owner-line {
    stroke: var(--owner-line);
  }
  .selects {
    stroke: var(--hue-2);
  }
  .missed {
    stroke-dasharray: 1.5 3;
  }
  .rail {
    stroke: var(--hairline);
    stroke-width: 3;
  }
  .left {
    stroke: var(--warning);
    stroke-width: 3;
  }
  .tank {
    stroke: var(--rim);
  }
  .sea {
    fill: var(--water);
  }
  .level {
    stroke: var(--waterline);
  }
  .buoy {
    stroke: var(--hue-2);
    stroke-width: 5;
    stroke-dasharray: 9 3.566;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 3px 0;
  }
  input {
    accent-color: var(--accent);
  }
  dl {
    display: grid;
    grid-template-columns: 84px 1fr;
    gap: 5px 14px;
    margin: 0;
  }
  dt {
    white-space: nowrap;
  }
  dd {
    margin: 0;
  }
  kbd {
    padding: 1px 7px;
    border: 1px solid var(--hairline);
    border-radius: 6px;
    white-space: pre;
  }
  .small {
    font-size: var(--type-small);
    color: var(--quiet);
  }
  @media (--phone) {
    .columns {
      grid-template-columns: 1fr;
      gap: 0;
    }
  }
</style>
