/** The stylesheet of the plain pages, with the application's colours and fonts. */

const fontPrefixes = { Inter: 'inter-latin', 'JetBrains Mono': 'jetbrains-mono-latin' };

/** @param assets the names of the built files beside the stylesheet. */
export function stylesheetFor(assets: readonly string[]): string {
  const fonts = Object.entries(fontPrefixes).flatMap(([family, prefix]) =>
    assets
      .filter((name) => name.startsWith(prefix))
      .map(
        (name) =>
          `@font-face { font-family: '${family}'; font-weight: 100 800; font-display: swap; src: url(${name}); }`,
      ),
  );
  return fonts.join('\n') + rules;
}

const rules = `
:root {
  color-scheme: light dark;
  --paper: #fdfcf7; --sunken: #f0eee4; --ink: #16262f; --quiet: #4c6370;
  --hairline: #d5d8d0; --accent: #a3195b; --on-accent: #fff;
  --chinese: 'PingFang SC', 'Noto Sans CJK SC', 'Microsoft YaHei';
}
@media screen and (prefers-color-scheme: dark) {
  :root {
    --paper: #071a21; --sunken: #0e2a33; --ink: #dcecee; --quiet: #8fb3ba;
    --hairline: #1d414b; --accent: #82ceff; --on-accent: #04202f;
  }
}
body {
  max-width: 46rem; margin: 0 auto; padding: 0 20px; background: var(--paper); color: var(--ink);
  font: 1rem/1.65 Inter, system-ui, var(--chinese), sans-serif; overflow-wrap: anywhere;
}
em:lang(zh) { font-style: normal; }
a { color: var(--accent); text-underline-offset: 3px; }
:is(header, nav, .lessons, .start) a:not(:hover) { text-decoration: none; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
small, .quiet { color: var(--quiet); font-size: 0.875rem; }
header { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 20px; padding: 16px 0; border-bottom: 1px solid var(--hairline); }
.brand { display: flex; align-items: center; gap: 8px; margin-right: auto; color: inherit; font-weight: 650; }
main { margin: 32px 0 40px; }
footer { padding: 16px 0 32px; border-top: 1px solid var(--hairline); }
h1 { margin: 0; font-size: clamp(1.625rem, 5vw, 2.25rem); line-height: 1.25; letter-spacing: -0.02em; }
h2 { margin: 40px 0 12px; font-size: 1.25rem; scroll-margin-top: 16px; }
.summary { font-size: 1.125rem; }
.start { display: flex; flex-wrap: wrap; align-items: center; gap: 12px 16px; margin: 24px 0; }
.start a { padding: 10px 28px; border: 1px solid transparent; border-radius: 10px; background: var(--accent); color: var(--on-accent); font-weight: 600; }
.picture { display: block; box-sizing: border-box; max-width: 100%; height: auto; border: 1px solid var(--hairline); border-radius: 10px; }
ul, ol { padding-left: 20px; }
li { margin: 6px 0; }
code { font: 0.875rem/1.6 'JetBrains Mono', ui-monospace, Menlo, Consolas, var(--chinese), monospace; font-variant-ligatures: none; }
:not(pre) > code { padding: 1px 4px; border-radius: 4px; background: var(--sunken); }
pre { margin: 20px 0; padding: 16px; border-radius: 10px; background: var(--sunken); white-space: pre-wrap; }
.flag { display: inline-block; }
.command { display: block; }
.command + .command { margin-top: 12px; }
.contents { display: flex; flex-wrap: wrap; gap: 8px; margin-top: 32px; }
.contents a { padding: 4px 12px; border: 1px solid var(--hairline); border-radius: 16px; color: inherit; font-size: 0.875rem; }
.lessons { padding: 0; }
.lessons li { display: grid; grid-template-columns: 1fr auto; gap: 0 16px; margin: 0; padding: 12px 0; border-top: 1px solid var(--hairline); }
.lessons a { font-weight: 600; }
.lessons p { grid-column: 1 / -1; margin: 0; color: var(--quiet); }
.neighbours { display: grid; grid-template-columns: 1fr 1fr; gap: 12px; margin-top: 40px; }
.neighbours p { position: relative; margin: 0; padding: 12px 16px; border: 1px solid var(--hairline); border-radius: 10px; }
.neighbours a { display: block; }
.neighbours a::after { content: ''; position: absolute; inset: 0; }
.next { grid-column: 2; text-align: right; }
@media (max-width: 30rem) { .neighbours p { grid-column: 1 / -1; } }
`;
