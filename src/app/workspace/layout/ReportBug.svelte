<script lang="ts">
  /** The help's section for reporting a bug that caused no internal error. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { saveBugReport } from '../../state/sharing/bug-report.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import BugAddress from './BugAddress.svelte';
  import { helpMessages } from './help-messages.ts';

  async function save(): Promise<void> {
    await saveBugReport(undefined, await world.director?.export(true).catch(() => undefined));
  }
</script>

<section>
  <p>{helpMessages.current.reportBug}</p>
  <BugAddress />
  <Button onclick={save}>{i18n.current.saveBugReport}</Button>
</section>

<style>
  section {
    margin-top: 16px;
    border-top: 1px solid var(--hairline);
    font-size: var(--type);
  }
</style>
