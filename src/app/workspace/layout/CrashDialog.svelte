<script lang="ts">
  /**
   * Shown when the simulation throws. Offers a bug report, and recovery from the last good
   * time. If Node.js could not be loaded, it offers another try.
   */
  import { nodeObstacleIn } from '../../../lib/node-unavailable.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import {
    nextRecovery,
    recoverFromCrash,
    retryAfterCrash,
  } from '../../state/sessions/crash-recovery.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { shell } from '../console/console.svelte.ts';
  import { saveBugReport } from '../../state/sharing/bug-report.ts';
  import type { RecoveryOption } from '../../session/recovery.ts';
  import { crashMessages } from './crash-messages.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import BugAddress from './BugAddress.svelte';

  function recover(option: RecoveryOption, keepsOriginal: boolean): void {
    // The line that caused the crash will never be echoed.
    shell.dropSent();
    void recoverFromCrash(option, keepsOriginal);
  }
</script>

{#if lifecycle.crash}
  {@const crash = lifecycle.crash}
  {@const option = nextRecovery(crash)}
  {@const obstacle = nodeObstacleIn(crash.message)}
  <Dialog title={crashMessages.current.crashTitle} width={560} closedBy="none">
    {#if obstacle}
      <p>{crashMessages.current.nodeObstacles[obstacle]}</p>
      <pre>{crash.message.split('\n')[0]}</pre>
    {:else}
      <p>{crashMessages.current.crashText}</p>
      <pre>{crash.message}</pre>
      <BugAddress />
    {/if}
    {#snippet footer()}
      {#if obstacle}
        <Button variant="strong" onclick={() => retryAfterCrash(crash)}>
          {crashMessages.current.tryAgain}
        </Button>
      {:else}
        <Button onclick={() => saveBugReport(crash.message, crash.session)}>
          {i18n.current.saveBugReport}
        </Button>
      {/if}
      <Button
        variant={obstacle ? 'plain' : 'strong'}
        onclick={() => recover(option, obstacle !== undefined)}
      >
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
