/** The module that build/descriptions.mjs generates. */
declare module 'virtual:descriptions' {
  export const descriptions: () => import('../api/open-api.ts').Descriptions;
}
