/** Keeps the page from announcing and animating the times that a seek passes. */

/** Turns off the live regions. Returns the function that turns them on again. */
export function muteLiveRegions(): () => void {
  const selector = ':is([aria-live], [role=status], [role=alert]):not([aria-live=off])';
  const regions = [...document.querySelectorAll(selector)].map((element) => ({
    element,
    politeness: element.getAttribute('aria-live'),
  }));
  for (const { element } of regions) element.setAttribute('aria-live', 'off');
  return () => {
    for (const { element, politeness } of regions) {
      if (politeness === null) element.removeAttribute('aria-live');
      else element.setAttribute('aria-live', politeness);
    }
  };
}

/** Skips to the end of the running animations, such as a new sentence's or a reached goal's. */
export function finishAnimations(): void {
  for (const animation of document.getAnimations())
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
}
