<script lang="ts">
  /**
   * Shown when the simulation throws. Offers a bug report, and recovery from the last good
   * time.
   */
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { nextRecovery, recoverFromCrash } from '../../state/sessions/crash-recovery.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { shell } from '../console/console.svelte.ts';
  import { saveBugReport } from '../../session/bug-report.ts';
  import type { RecoveryOption } from '../../session/recovery.ts';
  import { crashMessages } from './crash-messages.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';

  let dialog: HTMLDialogElement;

  $effect(() => {
    if (lifecycle.crash !== undefined) dialog.showModal();
    else dialog.close();
  });

  function recover(option: RecoveryOption): void {
    // The line that caused the crash will never be echoed.
    shell.dropSent();
    void recoverFromCrash(option);
  }
</script>

<dialog
  bind:this={dialog}
  aria-labelledby="crash-title"
  oncancel={(event) => event.preventDefault()}
>
  {#if lifecycle.crash}
    {@const crash = lifecycle.crash}
    {@const option = nextRecovery(crash)}
    <h2 id="crash-title">{crashMessages.current.crashTitle}</h2>
    <p>{crashMessages.current.crashText}</p>
    <pre>{crash.message}</pre>
    <div class="row">
      <Button onclick={() => saveBugReport(crash.message, crash.session)}>
        {i18n.current.saveBugReport}
      </Button>
      <Button variant="strong" onclick={() => recover(option)}>
        {option.without === undefined
          ? crashMessages.current.crashGoOn
          : crashMessages.current.crashGoBack} · {formatClock(option.at)}
      </Button>
    </div>
  {/if}
</dialog>

<style>
  dialog {
    max-width: 560px;
    border: 1px solid var(--hairline);
    border-radius: 16px;
    padding: 20px 24px;
    background: var(--raised);
    color: var(--ink);
  }
  dialog::backdrop {
    background: var(--shade);
  }
  h2 {
    margin: 0 0 8px;
    font-size: 18px;
  }
  pre {
    max-height: 180px;
    overflow: auto;
    padding: 10px 12px;
    border-radius: var(--radius);
    background: var(--screen);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--s2);
  }
</style>
