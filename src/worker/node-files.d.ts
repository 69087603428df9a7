declare module 'virtual:node-files' {
  /** Each asset's file, which is beside the worker's script, and the FNV-1a hash of its content. */
  export const nodeFiles: Readonly<
    Record<import('#node-assets').NodeAsset, { readonly file: string; readonly hash: number }>
  >;
}
