/** The modules that build/lessons.ts generates from the lessons folder. */
declare module 'virtual:lessons' {
  type Loaders<Part> = ReadonlyMap<string, () => Promise<{ default: Part }>>;
  export const courses: readonly import('../../../worker/protocol.ts').Course[];
  export const modules: Loaders<import('../../../worker/protocol.ts').LessonModule>;
  export const solutions: Loaders<import('../../../worker/protocol.ts').Solutions>;
}

declare module 'virtual:lessons/list' {
  export const entries: readonly import('../../../worker/protocol.ts').CatalogueEntry[];
}

declare module 'virtual:lessons/recap' {
  export const entries: readonly (import('../../../worker/protocol.ts').CheatSheetEntry | null)[];
}
