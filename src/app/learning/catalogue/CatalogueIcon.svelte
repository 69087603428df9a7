<script lang="ts">
  /** The catalogue's icons, one for each topic among them, on a grid of 16. */
  const paths = {
    search: 'M7 2.5a4.500 4.500 0 1 1 0 9 4.500 4.500 0 0 1 0-9zM10.300 10.300 14 14',
    arrow: 'M3 8h10M9 4l4 4-4 4',
    copy: 'M5.500 5.500h8v8h-8zM10.500 3.200v-.700h-8v8h.700',
    print: 'M4.500 6V2.500h7V6M4.500 11.500h-2V6h11v5.500h-2M4.500 9.500h7v4h-7z',
    clock: 'M8 2a6 6 0 1 1 0 12A6 6 0 0 1 8 2zM8 5v3.200l2 1.300',
    shuffle: 'M2 4.500h2.500l5.500 7h4M2 11.500h2.500l5.500-7h4M12 2.500l2 2-2 2M12 9.500l2 2-2 2',
    ring: 'M8 3.500a4.500 4.500 0 1 1 0 9 4.500 4.500 0 0 1 0-9z',
    basics: 'M8 2a6 6 0 1 1 0 12A6 6 0 0 1 8 2zM10.300 5.700 9 9l-3.300 1.300L7 7z',
    workloads: 'M8 1.800 13.500 5v6L8 14.200 2.500 11V5zM2.500 5 8 8l5.500-3M8 8v6.200',
    networking: 'M6 2h4v3.500H6zM2 10.500h4V14H2zM10 10.500h4V14h-4zM8 5.500V8M4 10.500V8h8v2.500',
    configuration: 'M2.500 5h11M2.500 11h11M6 3v4M10 9v4',
    storage:
      'M3 4c0-2.400 10-2.400 10 0S3 6.400 3 4v8c0 2.400 10 2.400 10 0V4M3 8c0 2.400 10 2.400 10 0',
    scheduling: 'M8 2v6.500M5.500 6 8 8.500 10.500 6M2.500 9.500v4h11v-4',
    security: 'M8 1.800 13 3.700v4c0 3-2 5.300-5 6.500-3-1.200-5-3.500-5-6.500v-4z',
    observability: 'M1.800 8.500h2.700l2-5.500 3 10 2-4.500h2.700',
    cluster: 'M2.500 2.500h11v4.500h-11zM2.500 9h11v4.500h-11zM5 4.750h.01M5 11.250h.01',
  } as const;

  let { name }: { name: keyof typeof paths } = $props();
</script>

<svg viewBox="0 0 16 16" aria-hidden="true"><path d={paths[name]} /></svg>
