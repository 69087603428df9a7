<script lang="ts">
  /** One of each shared component. */
  import Button from '../../../src/app/ui/Button.svelte';
  import Dialog from '../../../src/app/ui/Dialog.svelte';
  import Menu from '../../../src/app/ui/Menu.svelte';
  import Popover from '../../../src/app/ui/Popover.svelte';
  import Tabs from '../../../src/app/ui/Tabs.svelte';

  let { log }: { log: (event: string) => void } = $props();

  const names = ['one', 'two', 'three'];
  const items = names.map((text) => ({ text, run: () => log(text) }));
  let open = $state<string>();
  let selected = $state('one');
  const onclose = (): void => (open = undefined);
</script>

<svelte:window onkeydown={({ key }) => key === 'Escape' && log('Escape reached the page')} />

<Tabs tabs={names} {selected} idPrefix="tab" panelId="panel" onselect={(tab) => (selected = tab)}>
  {#snippet children(tab)}{tab}{/snippet}
</Tabs>
{#each ['dialog', 'required', 'menu'] as name (name)}
  <Button onclick={() => (open = name)}>{name}</Button>
{/each}
{#if open === 'menu'}
  <Menu title="Pod" at={{ x: innerWidth - 1, y: innerHeight - 1 }} {items} {onclose} />
{:else if open}
  <Dialog title="Example" closedBy={open === 'required' ? 'none' : 'any'} {onclose}>
    <Popover label="popover" text="popover" side="below">
      {#each items as { text, run } (text)}<button class="item" onclick={run}>{text}</button>{/each}
    </Popover>
    <input data-focus />
    <p style:height="2000px"></p>
    {#snippet footer()}<Button onclick={onclose}>done</Button>{/snippet}
  </Dialog>
{/if}
