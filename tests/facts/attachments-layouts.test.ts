// What the rows of attachment lists share is a field, and the rest of each is its whole title.
import type { Attachment, MinutesRecord } from '#schemas/record.ts';
import { asItems, inFirstItem, reader, type Template } from './minutes-frames.ts';
import { attachments, list } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const summary = ({ name, reference, caseNumber, public: isPublic }: Attachment) =>
  [name, reference && `= ${reference}`, caseNumber && `in ${caseNumber}`, isPublic === false && '[closed]']
    .filter(Boolean)
    .join(' ');
const entries = ({ items }: MinutesRecord) => list(items.flatMap((item) => item.attachments).map(summary));

const below =
  (label: string): Template =>
  (text) =>
    inFirstItem(`!${label}\n${text}`);

/** `//` parts the lists of two items. */
const twoLists: Template = (text) =>
  asItems(`!1. Budget\n…\n\n!Bilag\n${text.replace('//', '\n\n!2. Havnen\n…\n\n!Bilag\n')}\n\n!3. Eventuelt\n…`);

const whole = (...titles: string[]): [string[], string] => [titles, list(titles)];

testFacts([
  ...rows(
    'da, a title that keeps its word for closed closes no item',
    reader('da', twoLists, (record) => `${entries(record)}; ${record.items.some((item) => item.public === false)}`),
    [['Lukket Tilbud på sten//Kort', 'Lukket Tilbud på sten [closed]; Kort; false']],
  ),
  ...rows('da, register numbers', reader('da', below('Bilag'), entries), [
    ['2031-104320 - Kort over molen', 'Kort over molen = 2031-104320'],
    ['Kort over molen - 999-2031-10432', 'Kort over molen = 999-2031-10432'],
    ['Kort over molen (D2031-10432)', 'Kort over molen = D2031-10432'],
    ['[4410021] Kort over molen', 'Kort over molen = 4410021'],
    ['Dok.nr. 5120/31: Kort over molen', 'Kort over molen = 5120/31'],
    ['Kort over molen (sagsnr. 31/512)', 'Kort over molen in 31/512'],
    ['Kort over molen 51200/31\nBrev fra BDO 51377/31', 'Kort over molen = 51200/31; Brev fra BDO = 51377/31'],
    ['2031-104320 - 1. kvartal\n2031-104377 - Åben Skole', '1. kvartal = 2031-104320; Åben Skole = 2031-104377'],
    [
      '2031-05-01 | Kort | Dok.nr. 4410021 | Åben\n2031-05-02 | Tilbud | Dok.nr. 4410077 | Lukket',
      'Kort = 4410021; Tilbud = 4410077 [closed]',
    ],
    [
      [
        '2031-104320 - Ansøgning fra foreningen om at bruge den gamle hal ved havnen som værksted for',
        'Østre Skole',
        '2031-104377 - Ansøgning fra klubben om at bruge den nye hal ved skolen som lager for alle både',
        '2031-104391 - kort',
      ],
      list([
        'Ansøgning fra foreningen om at bruge den gamle hal ved havnen som værksted for Østre Skole = 2031-104320',
        'Ansøgning fra klubben om at bruge den nye hal ved skolen som lager for alle både = 2031-104377',
        'kort = 2031-104391',
      ]),
    ],
    [
      [
        'Notat om den gamle hal ved havnen og om          999-2031-10432',
        'Østre Gavl (lukket)',
        'Kort                                             999-2031-10477',
      ],
      'Notat om den gamle hal ved havnen og om Østre Gavl = 999-2031-10432 [closed]; Kort = 999-2031-10477',
    ],
  ]),
  ...rows(
    'da, above a lettered point',
    reader('da', below('Bilag'), ({ items }) => items[0]?.attachments[0]?.name),
    [
      [
        '2031-104320 - Hvordan udvikler vi den gamle havn og den nye mole sammen med byen og dens klubber?\n\nc. Konference',
        'Hvordan udvikler vi den gamle havn og den nye mole sammen med byen og dens klubber?',
      ],
    ],
  ),
  ...rows('da, lists of one row', reader('da', twoLists, entries), [
    ['612-3 Kort//1108-17 Notat', 'Kort = 612-3; Notat = 1108-17'],
    ['Kort, 04.05.2031//Notat, 06.05.2031', 'Kort; Notat'],
    ['Kort, 04.05.2031//Notat\nTilbud', 'Kort, 04.05.2031; Notat; Tilbud'],
    ['1. Udvikling i gælden\nEngagement//Notat\nTilbud', '1. Udvikling i gælden; Engagement; Notat; Tilbud'],
  ]),
  ...rows('da, whole titles', reader('da', below('Bilag'), entries), [
    whole('Åben Skole', 'Offentlig Transport', 'Notat'),
    whole('Brev af 04.05.2031', 'Svar af 11.05.2031', 'Klage af 18.05.2031'),
    whole('Tidsplan 140531', 'Byggeprogram 210531', 'Aftale 040631'),
    whole('Lokalplan 12-3', 'Lokalplan 12-4'),
    whole('Regnskab (2030/31)', 'Budget 2031-2034'),
    whole('Klage i sag 31/10432'),
    ['Kort\nLukket Tilbud på sten', 'Kort; Lukket Tilbud på sten [closed]'],
    ['Åben Kort over molen\nLukket Tilbud', 'Kort over molen; Tilbud [closed]'],
  ]),
  ...rows('en, whole titles', reader('en', below('Attachments'), entries), [
    whole('Public Hearing Notice'),
    whole('Public Hearing Notice', 'Public Comment Letters', 'Public Works Report'),
    whole('Public Hearing Notice', 'Open Space Strategy', 'Public Comment Letters'),
    whole('Public Hearing Notice', 'Open Space Strategy', 'Restricted Parking Zone Map'),
    whole('Public-Private Partnership Agreement', 'Closed Landfill Survey'),
    whole('10 Year Capital Plan', '5 Year Budget', '2031 Fee Schedule'),
    whole('Planning Application 31/00123'),
    whole('Draft Resolution No. 2031-12', 'Site Plan (A)'),
    whole('A Guide to PDF'),
    whole('Public Hearing Notice.pdf', 'Restricted Parking Map.pdf'),
    ['Map\nExempt Tender from the roofer', 'Map; Exempt Tender from the roofer [closed]'],
    ['Map\nConfidential Legal Opinion', 'Map; Confidential Legal Opinion [closed]'],
    ['Map\nExempt Appendix 2', 'Map; Exempt Appendix 2 [closed]'],
    [
      'Public Staff Report\nConfidential Legal Opinion\nPublic Site Plan',
      'Staff Report; Legal Opinion [closed]; Site Plan',
    ],
  ]),
  ...rows('en, files and columns', reader('en', below('Attachments'), entries), [
    ['PDF Roof survey\nDOCX Quotation', 'Roof survey; Quotation'],
    ['[PDF] 1. Roof survey\n[PDF] 2. Quotation', 'Roof survey; Quotation'],
    ['Roof survey (PDF)', 'Roof survey'],
    ['Roof survey (PDF file, 80 KB)', 'Roof survey'],
    ['Roof surveyPDF\nQuotationDOCX', 'Roof survey; Quotation'],
    ['pdfRoof survey\ndocxQuotation', 'Roof survey; Quotation'],
    ['Roof survey - PDF\nQuotation - Word\nCosts - Excel', 'Roof survey; Quotation; Costs'],
    ['Roof survey (uploaded 3/4/2031)\nQuotation (uploaded 3/5/2031)', 'Roof survey; Quotation'],
    [
      'Cover Memo           Roof survey\nBackup Material      Quotation\nCover Memo           Site plan',
      'Roof survey; Quotation; Site plan',
    ],
    ['Budget.xlsx\nXLSX, 176 KB', 'Budget.xlsx'],
    ['4 May 2031      Roof survey\n5 May 2031      Site plan', 'Roof survey; Site plan'],
    [
      'Survey of the roof      Open to all\nTender for the roof     Exempt under section 12',
      'Survey of the roof; Tender for the roof [closed]',
    ],
    ['Roof survey, 4 March 2031 (PDF, 1.2 MB)\nQuotation, 5 March 2031 (Word, 80 KB)', 'Roof survey; Quotation'],
    ['Roof survey 3/4/2031\nQuotation 3/5/2031\nSite plan 3/5/2031', 'Roof survey; Quotation; Site plan'],
    ['Roof survey\nPDF, 212 KB\n\nQuotation\nPDF, 80 KB', 'Roof survey; Quotation'],
    [
      [
        '!Description               Upload Date        Type',
        'Roof survey               3/4/2031           Cover Memo',
        'Map                       3/5/2031           Backup Material',
      ],
      'Roof survey; Map',
    ],
    [
      [
        '!Description               Upload Date        Type',
        'Map                       3/5/2031           Backup Material',
      ],
      'Map',
    ],
    [
      [
        '!Type          Title                                 Access',
        'Memo          Survey of the shelter roof            Public',
        'Letter        Quotation from the roofer             Exempt',
      ],
      'Survey of the shelter roof; Quotation from the roofer [closed]',
    ],
    [
      [
        '!Title                   Author',
        'Roof survey             Town Engineer',
        'Site plan               Planning Office',
      ],
      'Roof survey; Site plan',
    ],
  ]),
  ...rows('fi', reader('fi', inFirstItem, attachments), [['Liite nro 1: Hinnasto', '1: Hinnasto']]),
  ...rows('mentioned and listed', reader('da', inFirstItem, attachments), [
    ['Gennemgangen af skuret er vedlagt i bilag 1.\n\n!Bilag\nBilag 1 - Rapport', '1: Bilag 1 - Rapport'],
    ['Gennemgangen af skuret er vedlagt.\n\n!Bilag\nTilstandsrapport', '1: Tilstandsrapport'],
  ]),
  ...rows(
    'de, closing lists',
    reader(
      'de',
      (text) => asItems(`!TOP 1 Haushalt\n…\n\n!TOP 2 Hafen\n…\n\n!TOP 3 Anfragen\n…\n\n${text}`),
      attachments,
    ),
    ['Ende der Sitzung: 21:10 Uhr\n\n!Anlagen\n', '!Anlagen\n', 'Ende der Sitzung: 21:10 Uhr\n\n'].flatMap((lead) =>
      [
        'Anlage 1 zu TOP 1: Haushaltsplan\nAnlage 2 zu TOP 1: Stellenplan\nAnlage 3 zu TOP 2: Lageplan',
        'Anlage 1 (zu TOP 1) Haushaltsplan\nAnlage 2 (zu TOP 1) Stellenplan\nAnlage 3 (zu TOP 2) Lageplan',
        'Anlage 1 zu TOP 1       Haushaltsplan\nAnlage 2 zu TOP 1       Stellenplan\nAnlage 3 zu TOP 2       Lageplan',
      ].map((text): [string, string] => [lead + text, '1: Haushaltsplan; 1: Stellenplan; 2: Lageplan']),
    ),
  ),
  ...rows(
    'en, closing lists',
    reader(
      'en',
      (text) => asItems(`{items}\n\n!3. Questions\n…\n\nThe meeting closed at 9 pm.\n\n!Appendices\n${text}`),
      attachments,
    ),
    [
      ['Appendix A to item 1 - Accounts\nAppendix B to item 2 - Site map', '1: Accounts; 2: Site map'],
      ['Appendix 1 to item 2\nAppendix 2 to item 1', '1: Appendix 2; 2: Appendix 1'],
      ['Appendix 1: Accounts (item 1)\nAppendix 2: Map (item 2)', '1: Appendix 1: Accounts; 2: Appendix 2: Map'],
      ['Item 1: Accounts\nItem 2: Site map\nList of guests', '1: Accounts; 2: Site map; document: List of guests'],
    ],
  ),
]);
