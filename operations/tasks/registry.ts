// Every task by its name. Each is loaded when it is first run, so that no command waits for the code of another.
import type * as z from 'zod';
import type { Task } from './task.ts';

const tasks = {
  // Searching
  search: async () => (await import('./search/search.ts')).search,
  searchFacets: async () => (await import('./search/facets.ts')).searchFacets,
  searchPage: async () => (await import('./search/page.ts')).searchPage,
  sql: async () => (await import('./search/sql.ts')).sql,

  // Facts with their quotations, for an assistant
  cite: async () => (await import('./citations/cite.ts')).cite,
  citeSearch: async () => (await import('./citations/search.ts')).citeSearch,
  citeSql: async () => (await import('./citations/sql.ts')).citeSql,

  // Reading the catalogue

  // Importing and processing

  // The whole store

  // Exporting and publishing

  // Profiles and language models

  // One document

  // Corrections, masks and metadata

  // Bodies, people, cases and papers

  // Decisions

  // Check-up and settings
};

export type TaskName = keyof typeof tasks;
type TaskOf<Name extends TaskName> = Awaited<ReturnType<(typeof tasks)[Name]>>;
export type InputOf<Name extends TaskName> = z.input<TaskOf<Name>['input']>;
export type ResultOf<Name extends TaskName> = Awaited<ReturnType<TaskOf<Name>['run']>>;
export type HooksOf<Name extends TaskName> = Omit<Parameters<TaskOf<Name>['run']>[2], 'signal'>;

export const loadTask = (name: TaskName): Promise<Task> => tasks[name]() as Promise<Task>;
