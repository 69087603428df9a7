<script lang="ts">
  /** The dialog of "Test my application". */
  import Dialog from '../../ui/Dialog.svelte';
  import { testDialog } from '../../workspace/experiments/test-dialog.svelte.ts';
</script>

<Dialog title="Test my application" onclose={() => testDialog.close()}><p></p></Dialog>
