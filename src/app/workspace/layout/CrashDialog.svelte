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
  import Dialog from '../../ui/Dialog.svelte';

  function recover(option: RecoveryOption): void {
    // The line that caused the crash will never be echoed.
    shell.dropSent();
    void recoverFromCrash(option);
  }
</script>

{#if lifecycle.crash}
  {@const crash = lifecycle.crash}
  {@const option = nextRecovery(crash)}
  <Dialog title={crashMessages.current.crashTitle} width={560} closedBy="none">
    <p>{crashMessages.current.crashText}</p>
    <pre>{crash.message}</pre>
    {#snippet footer()}
      <Button onclick={() => saveBugReport(crash.message, crash.session)}>
        {i18n.current.saveBugReport}
      </Button>
      <Button variant="strong" onclick={() => recover(option)}>
        {option.without === undefined
          ? crashMessages.current.crashGoOn
          : crashMessages.current.crashGoBack} · {formatClock(option.at)}
      </Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  pre {
    max-height: 180px;
    overflow: auto;
    padding: 10px 12px;
    border-radius: var(--radius);
    background: var(--screen);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
