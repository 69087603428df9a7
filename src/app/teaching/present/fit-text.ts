/** The font sizes of the speaker notes in pixels, from the best one to the smallest that is easy to read. */
const SIZES = [17, 16, 15, 14];

/** An attachment that gives a text the largest size at which its scrolling box shows all of it. */
export function fitText(text: HTMLElement): (() => void) | undefined {
  const box = text.closest('.scroller');
  if (box === null) return undefined;
  const fit = (): void => {
    for (const size of SIZES) {
      text.style.fontSize = `${size}px`;
      if (box.scrollHeight <= box.clientHeight) return;
    }
  };
  fit();
  // In the next frame, because the box's own observer has already been told the old size.
  const refit = (): number => requestAnimationFrame(fit);
  const sizes = new ResizeObserver(refit);
  sizes.observe(box);
  sizes.observe(text);
  return () => sizes.disconnect();
}
