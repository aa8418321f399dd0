// A carried refusal is rejected, and a committee's approval that another body must confirm is recommended.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { asItems, inFirstItem, reader, typesetIn } from './minutes-frames.ts';
import { wordings } from './refusals.ts';
import { rows, testFacts } from './table.ts';

const casesIn = (language: keyof typeof wordings) => {
  const { form, refusals, lookAlikes, overruling, bodies, forwarded, reported, competence } = wordings[language];
  const [recommendation, decision, approval] = form;
  const read = (title: string) => async (text: string) => {
    const minutes = inFirstItem(text.replaceAll(/(.{1,78})(?: |$)/gmu, '$1\n').replaceAll('\n\n', '\n'));
    const header = title ? `!${title}\n3.5.2021` : '{header}';
    const { record } = await extractPages(typesetIn(language, minutes.replace('{header}', header)));
    return record.items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join();
  };
  const stated = (text: string) => `!${decision}\n${text}`;
  const followed = (text: string, verdict = approval) => `!${recommendation}\n${text}\n${stated(verdict)}`;
  const both = (texts: readonly string[], outcome: string) =>
    texts.flatMap((text) => [stated(text), followed(text)]).map((text) => [text, outcome] as const);
  const [refusal = ''] = refusals;
  const toSuperior = [...forwarded.map(stated), `${competence}\n${stated(approval)}`];
  return [
    ...rows(language, read(''), [...both(refusals, 'rejected'), ...both(lookAlikes, 'adopted')]),
    ...rows(`${language}, overruled`, async (text: string) => /^adopted/u.test(await read('')(text)), [
      [followed(refusal, overruling), true],
    ]),
    ...rows(`${language}, a committee`, read(bodies[0]), [
      ...toSuperior.map((text) => [text, 'recommended'] as const),
      [stated(reported), 'adopted'],
    ]),
    ...rows(`${language}, its superior`, read(bodies[1]), [[`${competence}\n${stated(approval)}`, 'adopted']]),
  ];
};

const moved = rows(
  'a carried motion',
  reader('en', inFirstItem, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join(),
  ),
  (
    [
      ['that the grant not be awarded', 'rejected'],
      ['approval of the recommendation to deny the claim', 'rejected'],
      ['to accept the recommendation and deny the appeal', 'rejected'],
      ['to deny the zoning amendment', 'rejected'],
      ['approval of denying the complaint', 'rejected'],
      ['adoption of the resolution denying the appeal and upholding\nthe approval of the plan', 'rejected'],
      ['that the council not support the dog park', 'rejected'],
      ['denial of the variance', 'rejected'],
      ['to not approve the lease', 'rejected'],
      ['that the hall not be heated in July', 'adopted'],
      ['that members do not park on the quay', 'adopted'],
      ['to pay Acme a sum not to exceed $900', 'adopted'],
      ['to authorize the clerk to reject late bids', 'adopted'],
      ['to buy a refuse truck', 'adopted'],
      ['to adopt Resolution 24-9 opposing House Bill 212', 'adopted'],
    ] as const
  ).map(([motion, outcome]) => [`Skov moved ${motion}.\nWinter seconded. The motion carried 3-0.`, outcome] as const),
);

const outcomesIn = (language: keyof typeof wordings) =>
  reader(language, inFirstItem, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join(),
  );

const misleading = [
  ...rows('fr, other meanings', outcomesIn('fr'), [
    ["Le conseil décide de reporter le reliquat de l'excédent\nau chapitre 002.", 'adopted'],
    ['Le conseil décide de reporter la décision à la prochaine séance.', 'postponed'],
    ['!Décision :\nApprouvée/Rejetée', ''],
    ['!Décision :\nRejetée', 'rejected'],
  ]),
  ...rows('da, passed over', outcomesIn('da'), [
    ['!Beslutning\nUdgår pga. tidsmangel.', 'no-decision'],
    ['!Beslutning\nForslaget blev trukket af forslagsstilleren.', 'withdrawn'],
  ]),
  ...rows('en, other meanings', outcomesIn('en'), [
    ['Skov moved to discuss matters of non-elected personnel.\nWinter seconded. The motion carried 3-0.', 'adopted'],
    ['It was resolved that the council does not object to this application.', 'adopted'],
    ['It was resolved that the council objects to this application.', 'rejected'],
  ]),
];

const operativeIn = (language: keyof typeof wordings) =>
  reader(language, asItems, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.flatMap(({ operative = [] }) => operative.map(({ text }) => text))),
  );

const unnamed = [
  ...rows('en, the matter', operativeIn('en'), [
    [
      '!1. 31/0412/FUL (New details)\nApplicant: Ms A. Quill, 4 Mill Lane Proposal: Rear extension at 4 Mill Lane\n\nOBJECTION\n\n!2. Harbour\n…',
      ['Rear extension at 4 Mill Lane'],
    ],
  ]),
  ...rows('fr, the matter', operativeIn('fr'), [
    [
      '!1. Courrier\nUne association demande la location du port pour un concert.\n\nLe conseil décide de ne pas donner suite.\n\n!2. Travaux\n…',
      ['Une association demande la location du port pour un concert.'],
    ],
  ]),
  ...rows('de, the matter', operativeIn('de'), [
    [
      '!1. Verschiedenes\nAntrag Nr. 27 vom 3. März (Kiesgrube)\n\n…\n…\n\nDer Antrag wurde mit großer Mehrheit abgelehnt.\n\n!2. Hafen\n…',
      ['Antrag Nr. 27 vom 3. März (Kiesgrube)'],
    ],
  ]),
];

testFacts([
  ...(Object.keys(wordings) as (keyof typeof wordings)[]).flatMap(casesIn),
  ...moved,
  ...misleading,
  ...unnamed,
]);
