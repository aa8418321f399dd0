// Which page of the handbook explains which page of the app.

/** By the app's path, or else by its first part. */
export const helpPages: Readonly<Record<string, string>> = {
  '': 'README.md',
  meetings: 'ask-questions.md#read-a-meeting',
  manage: 'import.md',
  'manage/sort': 'import.md#sort-minutes-and-papers',
  'manage/name': 'import.md#say-whose-minutes-these-are',
  'check-up': 'import.md#check-what-was-understood',
  documents: 'review.md',
  teach: 'review.md#let-minutebook-learn-from-your-reviews',
  decisions: 'ask-questions.md',
  sql: 'ask-questions.md#ask-in-sql',
  search: 'ask-questions.md#search-the-minutes',
  people: 'ask-questions.md#look-up-a-member',
  person: 'ask-questions.md#look-up-a-member',
  case: 'ask-questions.md#follow-a-matter',
  'open-matters': 'ask-questions.md#follow-a-matter',
  spending: 'ask-questions.md#see-what-was-spent',
  publish: 'publish.md',
};

export function helpAddress(location: string): string {
  return `/help/handbook/${helpPages[location.slice(1)] ?? helpPages[location.split('/')[1] ?? ''] ?? 'README.md'}`;
}
