/** Mixes two computed colours, each `rgb(1, 2, 3)` or `rgba(1, 2, 3, 0.5)`. */
export function mixColors(one: string, other: string, share: number): string {
  const [a, b] = [partsOf(one), partsOf(other)];
  const alpha = a.alpha * share + b.alpha * (1 - share);
  // Premultiplied alpha: a transparent colour contributes nothing.
  const part = (i: number): number =>
    Math.round(
      ((a.parts[i] ?? 0) * a.alpha * share + (b.parts[i] ?? 0) * b.alpha * (1 - share)) /
        (alpha || 1),
    );
  return `rgba(${part(0)}, ${part(1)}, ${part(2)}, ${Number(alpha.toFixed(3))})`;
}

function partsOf(color: string): { parts: readonly number[]; alpha: number } {
  const [red = 0, green = 0, blue = 0, alpha = 1] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return { parts: [red, green, blue], alpha };
}
