// The columns of an item that hold each kind of facet.
export const facetColumns: Readonly<Record<string, string>> = {
  keyword: 'keywords',
  person: 'mentioned_people',
  organization: 'mentioned_organizations',
  place: 'mentioned_places',
};
