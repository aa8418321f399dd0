// The sections of an item, and decisions in unusual places.
import type { MinutesRecord } from '#schemas/record.ts';
import { asItems, inFirstItem, reader, type Template } from './minutes-frames.ts';
import { decisionTexts, fields, list, words } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

const labelledSections = ({ items }: MinutesRecord) =>
  list(items[0]?.sections.filter(({ role }) => role !== 'other').map(({ role, text }) => `${role}: ${text}`) ?? []);
const outcomes = ({ items }: MinutesRecord) =>
  list(items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)));
const outcomesByItem = ({ items }: MinutesRecord) =>
  list(items.map((item) => item.decisions.map(({ outcome }) => outcome).join() || '-'));
const actions = ({ items }: MinutesRecord) =>
  list(items.flatMap((item) => item.actions.map((action) => fields(action, ['text', 'responsible']))));
const votes = ({ items }: MinutesRecord) =>
  list(items[0]?.votes.map(({ result, counts }) => words(result, counts.no)) ?? []);

const failed = 'Holm moved to approve the fee, seconded by Ek. Motion failed 1-4.';
const inNorwegianCase: Template = (text) => {
  const decision = 'Formannskapet godkjenner kjøpet.';
  const first = `!PS 12/18 Kjøp av tomt\n!Rådmannens innstilling\n${decision}\n\n!Votering\n${text}\n\n!Vedtak\n${decision}`;
  return asItems(`${first}\n\n!PS 13/18 Eventuelt\n…`);
};
const inElection: Template = (text) => asItems(`!1. Val\n${text}\n\n!2. {topic}\n…`);
const candidates = 'Anna Holm  Omval 1 år\nBo Ek  Nyval 2 år';

testFacts([
  ...rows('da', reader('da', inFirstItem, labelledSections), [
    [
      [
        'Sagsfremstilling\nHavnen er for lille.\n\nIndstilling\nDet indstilles, at sagen godkendes.\n',
        'Beslutning i Byrådet den 03-05-2021\nGodkendt.',
      ],
      'background: Havnen er for lille.; recommendation: Det indstilles, at sagen godkendes.; decision: Godkendt.',
    ],
    [
      'FINANSUDVALGET, DEN 12. APRIL 2021:\nAnbefales.\nTEKNISK UDVALG, DEN 3. MAJ 2021:\nTiltrådt.',
      'decision: Anbefales.; decision: Tiltrådt.',
      miss(''),
    ],
    [
      'Formanden foreslår, at klubben køber en ny båd til havnen og sælger den gamle.\nBeslutning: Godkendt.',
      'decision: Godkendt.',
    ],
    [
      'Bilag:                  Kort over havnen\nBeslutning:             Godkendt.',
      'attachments: Kort over havnen; decision: Godkendt.',
    ],
    [
      [
        '!Konto                   Regnskab        Indstilling',
        'Skoler                  61 400          62 600',
        'Veje                    12 100          12 300',
      ],
      '',
    ],
  ]),
  ...rows('en', reader('en', inFirstItem, labelledSections), [
    ['The mayor asks the members of the council to agree with his\n\nrecommendation\n\n…', ''],
    ['Recommendation\n\nThat the pier be repaired.', 'recommendation: That the pier be repaired.'],
  ]),
  ...rows('actions', reader('en', inFirstItem, actions), [
    [
      [
        '!Ref     Action                                  Owner',
        '1.1     Mend the fence by the mill              Holm',
        '1.2     Instruct solicitors on the lease        Ek',
      ],
      'Mend the fence by the mill | Holm; Instruct solicitors on the lease | Ek',
    ],
  ]),
  ...rows('outside items', reader('en', asItems, outcomes), [
    ['…\n\nHolm moved to approve the fee, seconded by Ek.\n\nThe motion failed by 1 to 4.', 'rejected'],
    ['!RESOLVED, that the budget is adopted.\n\n!RESOLVED, that the clerk may sign the deed.', 'adopted; adopted'],
    [
      '!RESOLVED, that the lease is approved.\n\n!RESOLVED, that the treasurer may open an account.',
      'adopted; adopted',
    ],
    [`${failed}\n\n{items}`, 'rejected'],
    [`{items}\n\n____________\n\n${failed}`, 'rejected'],
    [
      '{items}\n\nThe meeting closed at 9 pm.\n\nRespectfully submitted,\n\nRESOLVED that the gate be locked.',
      'adopted',
    ],
    ['These minutes were approved on 7 June 2021.\n\n{items}', ''],
  ]),
  ...rows('in the title', reader('en', asItems, decisionTexts), [
    [
      '1. Minutes\n…\n\n2. Ann Ek was elected to chair the meeting\n\n3. Harbour\n…',
      '-; Ann Ek was elected to chair the meeting; -',
    ],
  ]),
  ...rows('da elections', reader('da club', asItems, outcomesByItem), [
    [
      '!1. Beretning\n…\n\n!2. Valg af kasserer\nBo Ek\n\n!3. Valg af dirigent\nAda Holm er dirigent',
      '-; elected; elected',
    ],
    ['!1. Valg af kasserer\nBo Ek fortalte. …\n\n!2. Valg af revisor\nAda Holm modtager ikke genvalg.', '-; -'],
  ]),
  ...rows('no elections', reader('no club', asItems, decisionTexts), [
    [
      '!1. Valg\nAnna Holm og Bo Ek blir valgt til referenter\n\nValgt ved akklamasjon\n\n!2. Havna\n…',
      'Anna Holm og Bo Ek blir valgt til referenter Valgt ved akklamasjon; -',
    ],
  ]),
  ...rows('sv elections', reader('sv club', inElection, decisionTexts), [
    [
      `Förslaget var:\n${candidates}\n\nBeslutades enligt valberedningens förslag.`,
      'Anna Holm Omval 1 år Bo Ek Nyval 2 år Beslutades enligt valberedningens förslag.; -',
    ],
    [
      `${candidates}\n\nBeslutades att välja Anna Holm och Bo Ek till valberedning.`,
      'Beslutades att välja Anna Holm och Bo Ek till valberedning.; -',
    ],
    [
      'Valberedningen talade om antalet.\n\nBeslutades enligt förslaget att styrelsen ska ha sex ledamöter.',
      'Beslutades enligt förslaget att styrelsen ska ha sex ledamöter.; -',
    ],
  ]),
  ...rows('vote that starts like a label', reader('no', inNorwegianCase, votes), [
    ['Rådmannens innstilling ble enstemmig vedtatt', 'pass'],
    ['Rådmannens innstilling enstemmig vedtatt', 'pass'],
    ['Rådmannens innstilling ble vedtatt mot 1 stemme (V).', 'pass 1'],
  ]),
]);
