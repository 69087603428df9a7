/** The ids of the modules that build/lessons.ts provides. */
export const yamlFile = /^(.*\/lessons)\/(.+\.yaml)(?:\?(list|recap|solutions))?$/;
export const indexModule = /virtual:lessons(?:\/(list|recap))?$/;
