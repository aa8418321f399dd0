// Indices that make a page of the document list equally fast in any size of archive.

export const browseIndices: readonly string[] = [
  "CREATE INDEX meetings_by_date ON meetings(coalesce(date, ''), id)",
  "CREATE INDEX meetings_by_body_and_date ON meetings(body_id, coalesce(date, ''), id)",
  'CREATE INDEX meetings_by_body_and_year ON meetings(body_id, substr(date, 1, 4)) WHERE meeting_key = id',
  'CREATE INDEX search_items_by_date ON search_items(date)',
];
