/** The site's images: the general link preview, and the lessons' pictures. */

/** The package's folder with `LANGUAGE/ID.webp` for each built-in lesson. `npm run screenshots` fills it. */
export const picturesFolder = 'docs/images/lessons';

export interface SiteImage {
  /** The file's path below the site's folder. */
  readonly path: string;
  readonly width: number;
  readonly height: number;
}

/** Reads the size from the first chunk of a PNG, or of a lossy or extended WebP. Undefined for other files. */
export function imageSize(file: Buffer): Omit<SiteImage, 'path'> | undefined {
  if (file.length < 30) return undefined;
  switch (file.toString('latin1', 12, 16)) {
    case 'IHDR':
      return { width: file.readUInt32BE(16), height: file.readUInt32BE(20) };
    case 'VP8 ':
      return { width: file.readUInt16LE(26) & 0x3fff, height: file.readUInt16LE(28) & 0x3fff };
    case 'VP8X':
      return { width: file.readUIntLE(24, 3) + 1, height: file.readUIntLE(27, 3) + 1 };
    default:
      return undefined;
  }
}
