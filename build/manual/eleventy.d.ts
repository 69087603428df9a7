/** The part of Eleventy's API that the manual uses. The package has no declarations. */
declare module '@11ty/eleventy' {
  export interface Configuration {
    addGlobalData(name: string, value: unknown): void;
    addTemplate(path: string, content: string, data: object): void;
    setLibrary(format: string, library: unknown): void;
  }

  export class Eleventy {
    constructor(
      input: string,
      output: undefined,
      options: { configPath: false; quietMode: boolean; config: (config: Configuration) => void },
    );
    toJSON(): Promise<{ url: string; content: string }[]>;
  }
}
