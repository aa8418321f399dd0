// Recognises the column headers and access conditions of finding aids.
import type { DocumentKind } from '#schemas/record.ts';

/** Ignores case, spaces, punctuation and diacritics. */
export function keyOf(text: string): string {
  const plain = text.toLowerCase().normalize('NFKD').replaceAll('æ', 'ae').replaceAll('ø', 'oe');
  return plain.replace(/[^\p{L}\d]/gu, '').replaceAll('aa', 'a');
}

export const keysOf = (list: string): string[] => list.split(',').map(keyOf);

/** Within a role, earlier headers are preferred. */
const headers = [
  [
    'path',
    `path, file path, relative path, source path, sti, filsti, relativ sti, sökväg, pfad, dateipfad, pad, chemin, ruta,
    caminho, polku`,
  ],
  [
    'file',
    `file, file name, fil, filnavn, filnamn, datei, dateiname, bestandsnaam, fichier, nom du fichier, fichero, ficheiro,
    tiedosto, pdf, pdf file, pdf-fil, archivo, arquivo, document, dokument, sha256`,
  ],
  [
    'organization',
    `organization, organisation, organisasjon, organisatie, organización, organização, organisaatio, org,
    arkivskaber, arkivskaper, arkivbildare, municipality, kommune, kommun, gemeinde, gemeente, myndighed, authority, forening`,
  ],
  [
    'body',
    'body, committee, organ, udvalg, utvalg, nämnd, gremium, ausschuss, orgaan, organe, órgano, órgão, toimielin',
  ],
  [
    'date',
    `meeting date, date of meeting, mødedato, møtedato, mötesdatum, sitzungsdatum, date, dato, datum, fecha, data,
    päivämäärä, dates, datering, period, periode, yderår`,
  ],
  ['documentKind', 'document kind, kind of document, dokumentart'],
  ['year', 'year, år, årstal, årgang, jahr, jaar, année, año, ano, vuosi'],
  ['month', 'month, måned, månad, monat, maand, mois, mes, kuukausi'],
  ['day', 'day, dag, jour, día'],
  [
    'shelfMark',
    `shelf mark, call number, reference code, signatur, arkivsignatur, hyldesignatur, hyldemærke, arkivnummer,
    arkivnr, arkivreference, opstilling, referenskod, signum, inventarisnummer, cote, signatura, cota, reference`,
  ],
  [
    'sourceUrl',
    'source url, url, kilde-url, kildelink, source link, link, webadresse, lenke, länk, lien, enlace, linkki',
  ],
] as const;

export type Role = (typeof headers)[number][0];

const roles = new Map(
  headers.flatMap(([role, list]) => keysOf(list).map((key, rank) => [key, { role, rank }] as const)),
);

/** A hint in brackets, as in "Dato (dd-mm-åååå)", is ignored. */
export const headerKey = (header: string): string => keyOf(header.split(/[([]/)[0] ?? '');

export function roleOf(header: string): { readonly role: Role; readonly rank: number } | undefined {
  return roles.get(headerKey(header));
}

const kinds = [
  ['minutes', 'minutes, referat, protokol'],
  ['decision-list', 'decision list, beslutningsoversigt'],
  ['agenda', 'agenda, dagsorden'],
  ['other', 'other, other document, andet, andet dokument'],
] as const;

export const kindNamed = (value: string): DocumentKind | undefined =>
  kinds.find(([, names]) => keysOf(names).includes(keyOf(value)))?.[0];

/** Access columns are found by parts of words, because missing one would publish a restricted document. */
const restrictionStems =
  keysOf(`restri, confiden, embargo, closed, closure, klausul, begræns, begrens, fortrolig, lukket, spærre,
  sekretess, sperr, schutzfrist, beschränk, vertraulich, beperk, rajoit, not public, non-public, ikke offentlig, unntatt,
  utilgængelig`);
const accessStems =
  keysOf(`acces, acesso, adgang, tilgængelig, tilgjengelig, tillgäng, åtkomst, zugang, toegang, openbaar,
  offentlighed, communicab, julkisuus, visibility`);
const publicHeaders = keysOf(
  'public, is public, open, offentlig, åben, öffentlich, público, julkinen, offentligt tilgængelig',
);

const open =
  keysOf(`open, open access, public, unrestricted, not restricted, no restriction, no restrictions, åben, åbent, offentlig,
  offentligt, fri, fri adgang, frit tilgængelig, umiddelbart tilgængelig, umiddelbar, offentligt tilgængelig, ingen begrænsning,
  ingen begrænsninger, ikke klausuleret, åpen, öppen, offen, öffentlich, frei, openbaar, libre, ouvert, abierto, público,
  aberto, livre, julkinen, avoin`);
const yes = keysOf('yes, y, true, 1, ja, sand, wahr, oui, sí, sim, kyllä');
const no = keysOf('no, n, none, false, 0, nej, ingen, falsk, nei, nein, keine, falsch, nee, geen, non, não, ei');

/** The values that mean open in this column, or null if it is not about access. "No" depends on the header. */
function openValues(header: string): readonly string[] | null {
  const key = headerKey(header);
  if (publicHeaders.includes(key) || key === 'unrestricted') return [...open, ...yes];
  if (restrictionStems.some((stem) => key.includes(stem)) && !/enclos|disclos|confidence/.test(key))
    return [...open, ...no];
  const isAccess = key === 'tilgang' || accessStems.some((stem) => key.includes(stem));
  return isAccess && !/accession|accessed|zugangsn/.test(key) ? open : null;
}

export const isAccessHeader = (header: string): boolean => openValues(header) !== null;

export function meansOpen(header: string, value: string): boolean {
  return !value.includes('?') && (openValues(header)?.includes(keyOf(value)) ?? false);
}
