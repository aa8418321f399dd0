// The names of attachments in lists and appendices, and the items that they belong to.
import { asItems, inFirstItem, reader } from './minutes-frames.ts';
import { attachments, list } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

testFacts([
  ...rows('da', reader('da', inFirstItem, attachments), [
    [
      '!Bilag\n\nBilag 1: Samlede høringssvar\n\nNotat (påført 07.04.2025)',
      '1: Bilag 1: Samlede høringssvar; 1: Notat (påført 07.04.2025)',
    ],
    ['!Bilag\n\nIndstilling\n\nBilag 1: Kort over området', '1: Indstilling; 1: Bilag 1: Kort over området'],
    ['!Bilag\n\nIngen', ''],
    ['Bilag: Ansøgning af 4. maj, Kort over havnen, Fotos', '1: Ansøgning af 4. maj; 1: Kort over havnen; 1: Fotos'],
    ['Bilag: Brev fra Holm, Ek', '1: Brev fra Holm, Ek'],
    ['Bilag: Kort over havnen\nHavnefogeden foreslår en ny mole ved', '1: Kort over havnen'],
    ['Bilag: Lokalplan 7. Udgave 3. Rettet', '1: Lokalplan 7. Udgave 3. Rettet'],
    ['!BILAGSFORTEGNELSE\n1. Notat om broen\n2. Kort over havnen', '1: Notat om broen; 1: Kort over havnen'],
    [
      [
        '!Bilag',
        'Ansøgning fra foreningen om at bruge den gamle hal ved havnen som værksted for de unge, med tegninger af',
        'Østre Gavl og Kran\nKort over havnen\nmed stier\nRegnskab',
      ],
      list([
        '1: Ansøgning fra foreningen om at bruge den gamle hal ved havnen som værksted for de unge, med tegninger af Østre Gavl og Kran',
        '1: Kort over havnen med stier; 1: Regnskab',
      ]),
    ],
    [
      '!Bilag\nKort over havnen\nNotat\n\n…\n\n!Bilag\nKort over havnen\nRegnskab',
      '1: Kort over havnen; 1: Notat; 1: Regnskab',
    ],
    ['Bilag: Notat om broen; Kort', '1: Notat om broen; 1: Kort'],
    ['Bilag: Forslag om en bro; F. Holm', '1: Forslag om en bro; F. Holm'],
    ['!Bilag\nKort over havnen\n\nSAGSFREMSTILLING\n\nBroen er gammel.', '1: Kort over havnen'],
  ]),
  ...rows('en', reader('en', inFirstItem, attachments), [
    [
      '!Attachments\n\nMemo.doc\n\nPlan of the harbour\n\nMs. Holm presented the plan of the harbour to the members.',
      '1: Memo.doc; 1: Plan of the harbour',
    ],
    [
      '!Decision\nThe budget was approved.\n\nDraft budget 2024.docx (41 KB)\n\nAccounts.pdf (1,044 KB)',
      '1: Draft budget 2024.docx; 1: Accounts.pdf',
    ],
    [
      'Appendix 1                    Inspection report\nAppendix 2                    Map (closed, Act 7 § 24)',
      '1: Inspection report; 1: Map',
    ],
    ['!Decision\nApproved.\n\nAppendix 1: Inspection report\n\nAppendix 2: Map', '1: Inspection report; 1: Map'],
    [
      '!Decision\nApproved.\nAppendix 2.1: Letter from the school\nAppendix 2.2: Map',
      '1: Letter from the school; 1: Map',
    ],
    ['!Decision\nApproved.\n\nAppendix A, Accounts up to May', '1: Accounts up to May'],
    ['!Decision\nApproved.\n\nAPPENDIX 14 Accounts up to August', '1: Accounts up to August'],
    ['!Decision\nApproved.\n\nAppendix B1: Rules of the Oakfield club', '1: Rules of the Oakfield club'],
    ['Attachments: Inspection report; Map of the lane', '1: Inspection report; 1: Map of the lane'],
    ['!Attachments: -\n\nThe board proposes to buy a boat', ''],
  ]),
  ...rows('en', reader('en', asItems, attachments), [
    [
      [
        '!1. Budget\n…\n\n!2. Adjournment\n…\n\nRespectfully submitted,\n\nAnna Holm, Secretary\n\nExhibits:\n',
        'Exhibit A: Conflict of Interest Policy',
      ],
      'document: Exhibit A: Conflict of Interest Policy',
    ],
    [
      [
        '!1. Budget\n…\n\n!2. New lease\n…\nSee appendix 2.\n\n!3. Any other business\n…\n\n!Attachments\n1. Budget',
        '\nDraft.pdf\n\n2. New lease\n\nLease.pdf',
      ],
      '2: appendix 2',
    ],
    [
      [
        '!1. Budget\n…\n\n!2. New lease\n…\nSee appendix 2.\n\nThe meeting was closed at 9.05 pm.\n\n!Appendices',
        '1. List of votes\n\n2. Draft of the lease',
      ],
      '2: Draft of the lease; document: List of votes',
    ],
    ['!1. Budget\n…\n\n!2. STATUS OF THE LANDFILL REVIEW\n!Attachments: Review.pdf\n…', '2: Review.pdf'],
    [
      '!1. Budget\n…\n\n!2. Close\n…\n\nRespectfully submitted,\n\nAttachments: Agenda, Report of the treasurer 2010',
      'document: Agenda; document: Report of the treasurer 2010',
    ],
    [
      [
        '!1. Budget\n…\nThe Commission adopted the budget at Annex I.\n\n!2. Emblem\n…',
        'The Commission adopted the emblem at Annex II.\fAnnex I\n\n!BUDGET FOR 2005\n\n…\n\n!3. Fees\n…\fAnnex II',
        '\n!THE EMBLEM OF THE HARBOUR\n\n…',
      ],
      '1: Annex I; 2: Annex II',
    ],
    [
      [
        '!Budget\n\n…\n\n!Close\n\n…\nThe meeting closed at 9 pm.\n\n!Appendix A – Slides of the treasurer\n',
        '(members only)',
      ],
      'document: Slides of the treasurer',
    ],
    [
      [
        '!1. Budget\n…\nThe Commission adopted the budget at Annex I.\n\n!2. Emblem\n…',
        'The Commission adopted the emblem at Annex II.\fAnnex III\n\n!MAP OF THE HARBOUR',
      ],
      'document: MAP OF THE HARBOUR',
    ],
    [
      [
        '!1. Fees\n…\nThe Commission noted the fees contained in Annex I of HARB/12.\n\n!2. Budget\n…',
        'The Commission adopted the budget at Annex I.\fAnnex I\n\n!BUDGET FOR 2005',
      ],
      '2: Annex I',
    ],
  ]),
  ...rows('da', reader('da', asItems, attachments), [
    [
      [
        '!1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n1. Kort\n2. Notat\n3. Tilbud\n4. Tegning\n\n!2. Skolen\n',
        'Sagen blev udsat.',
      ],
      '1: Kort; 1: Notat; 1: Tilbud; 1: Tegning',
    ],
    [
      [
        '1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n1. Kort\n2. Notat\n3. Tilbud\n4. Tegning\n\n2. Skolen\n',
        'Sagen blev udsat.',
      ],
      '1: Kort; 1: Notat; 1: Tilbud; 1: Tegning',
    ],
    [
      [
        '!1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n!1. Kort\n!2. Notat\n!3. Tilbud\n!4. Tegning\n\n!2. Skolen',
        '\nSagen blev udsat.',
      ],
      '1: Kort; 1: Notat; 1: Tilbud; 1: Tegning',
    ],
  ]),
  ...rows('da, named again', reader('da', asItems, attachments), [
    [
      '!1. Havnen\n…\n\n!Bilag\n1. Lejeaftale\n2. Kort over molen\n\n!2. Eventuelt\n…\f!Bilag 2: Kort over molen\n\n…',
      '1: Lejeaftale; 1: Kort over molen',
    ],
    [
      '!1. Regnskab\n…\n\n!2. Ny mole\n…\n\n!3. Eventuelt\n…\n\n!Bilag\n1. Regnskab\n\nBalance.pdf\n\n2. Ny mole\n\nTilbud.pdf',
      '',
    ],
  ]),
]);
