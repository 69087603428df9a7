/** Checks on the screen that the signs of traffic cover no text. */
import type { Page } from '@playwright/test';

/** Returns the visible view's texts that a badge, an arrow or a dot touches, and the badges that overlap. */
export const coveredTexts = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('.visitor-overlay')].flatMap((overlay) => {
      const badges = [...overlay.querySelectorAll('.flow-counts, [role=switch] span')];
      const signs = badges.map((badge) => badge.getBoundingClientRect());
      for (const path of overlay.querySelectorAll<SVGPathElement>('.flow-line, .flow-arrow'))
        for (let at = path.getTotalLength(); at > 0; at -= 2) {
          const { x, y } = path.getPointAtLength(at).matrixTransform(path.getScreenCTM()!);
          signs.push(new DOMRect(x, y));
        }
      for (const dot of overlay.querySelectorAll('.flow-dots i'))
        if (getComputedStyle(dot).opacity !== '0') signs.push(dot.getBoundingClientRect());
      return [...overlay.parentElement!.querySelectorAll('svg text'), ...badges]
        .filter((text) => {
          const { left, right, top, bottom, height } = text.getBoundingClientRect();
          // A line's box is higher than its letters.
          const leading = 0.16 * height;
          return (
            height > 0 &&
            signs
              .slice(0, badges.includes(text) ? badges.length : undefined)
              .some(
                (sign, index) =>
                  badges[index] !== text &&
                  sign.left < right - 1 &&
                  sign.right > left + 1 &&
                  sign.top < bottom - leading &&
                  sign.bottom > top + leading,
              )
          );
        })
        .map(({ textContent }) => textContent ?? '');
    }),
  );
