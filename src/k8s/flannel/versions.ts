/** The tags of flannel's two images. */
export const versions = { flannel: 'v0.28.9', flannelCni: 'v1.9.1-flannel3' } as const;
