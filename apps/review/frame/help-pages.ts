// Which page of the manual explains which page of the app.

/** By the app's path, or else by its first part. */
export const helpPages: Readonly<Record<string, string>> = {
  '': 'README.md',
  meetings: 'questions.md#read-a-meeting',
  manage: 'importing.md',
  'manage/sort': 'importing.md#minutes-and-papers',
  'manage/name': 'importing.md#organisation-body-and-currency',
  'check-up': 'importing.md#checking-the-archive',
  documents: 'review.md',
  teach: 'assist.md#teaching-a-template',
  decisions: 'questions.md#the-list-of-decisions',
  sql: 'questions.md#example-queries',
  search: 'questions.md#search-the-minutes',
  compare: 'questions.md#several-organisations',
  people: 'questions.md#look-up-a-member',
  person: 'questions.md#look-up-a-member',
  case: 'questions.md#follow-a-matter',
  followed: 'updating.md#follow-a-search',
  'open-matters': 'questions.md#follow-a-matter',
  spending: 'questions.md#see-what-was-spent',
  publish: 'publishing.md#approving-for-publication',
};

/** The manual is in English, so Danish users get a page that leads into it. */
export const danishHelp = '/help/help-da.md';

export function helpAddress(location: string): string {
  return `/help/${helpPages[location.slice(1)] ?? helpPages[location.split('/')[1] ?? ''] ?? 'README.md'}`;
}
