<script lang="ts">
  /** Line icons on a 16 by 16 grid. */
  const paths = {
    play: 'M5 3.2v9.6L13 8z',
    pause: 'M5 3v10M11 3v10',
    back: 'M11.5 3.5v9L5.5 8zM4 3.5v9',
    forward: 'M4.5 3.5v9l6-4.5zM12 3.5v9',
    share: 'M8 10V2m0 0L5 5m3-3 3 3M3 9v4.5h10V9',
    present: 'M2 3h12v8H2zM8 11v3M5.5 14h5',
    moon: 'M12.8 9.6A5.4 5.4 0 0 1 6.4 3.2a5.4 5.4 0 1 0 6.4 6.4z',
    sun: 'M8 5.2a2.8 2.8 0 1 1 0 5.6 2.8 2.8 0 0 1 0-5.6zM8 1.5v1M8 13.5v1M1.5 8h1M13.5 8h1M3.4 3.4l.7.7M11.9 11.9l.7.7M3.4 12.6l.7-.7M11.9 4.1l.7-.7',
    help: 'M8 14.2A6.2 6.2 0 1 1 8 1.8a6.2 6.2 0 0 1 0 12.4zM6.2 6.4a1.8 1.8 0 1 1 2.5 1.7c-.5.2-.7.5-.7 1.1M8 11.2v.1',
    close: 'm4 4 8 8M12 4l-8 8',
    left: 'm9.500 4.500-3.500 3.500 3.500 3.500',
    down: 'm4.5 6.5 3.5 3.5 3.5-3.5',
    plus: 'M8 3v10M3 8h10',
    minus: 'M3 8h10',
    fit: 'M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10',
    latest: 'M3 3.5v9L8.500 8zM8.500 3.5v9L14 8zM14 3.5v9',
    undo: 'M3 6.5h6.5a3.5 3.5 0 0 1 0 7H6M3 6.5l3-3M3 6.5l3 3',
    branch: 'M4.5 3v10M4.5 10c4 0 7-1 7-4.500M11.500 5.500v-2',
    stop: 'M5.500 2.500h5l3 3v5l-3 3h-5l-3-3v-5zM8 5v3.500M8 10.800v.1',
    menu: 'M3 8h.1M8 8h.1M13 8h.1',
    text: 'M3 4h10M3 8h10M3 12h6',
    column: 'M2.500 3h11v10h-11zM6.500 3v10',
    book: 'M8 4C6.500 2.800 4.500 2.600 2 3v9.500c2.500-.400 4.500-.200 6 1 1.500-1.200 3.500-1.400 6-1V3c-2.500-.400-4.500-.200-6 1v9.500',
    tick: 'm3.500 8.500 3 3 6-7',
    bolt: 'M9 1.800 3.500 9H8l-1 5.200L12.500 7H8z',
  } as const;

  let { name }: { name: keyof typeof paths } = $props();
</script>

<svg viewBox="0 0 16 16" aria-hidden="true"><path d={paths[name]} /></svg>
