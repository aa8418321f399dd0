// The label on the parts of a public PDF that are painted out. It gives no reason, because not all of them are closed.
const labels: Readonly<Record<string, string>> = {
  da: 'Udeladt',
  de: 'Ausgelassen',
  es: 'Omitido',
  fi: 'Jätetty pois',
  fr: 'Passage omis',
  nl: 'Weggelaten',
  no: 'Utelatt',
  pt: 'Omitido',
  sv: 'Utelämnat',
};

export const omissionLabel = (language: string): string => labels[language] ?? 'Omitted';
