# The format is described in ../item-facts.ts.
- topic: Earlier handling
  cases:
    - da: |-
        !Sagsforløb
        Udvalg: Teknisk Udvalg
        Dato: 09-04-2025
        Punktnummer: 3
        Sagen blev udsat.
      metOn: 2025-08-27
      history: Teknisk Udvalg, 2025-04-09, 3
    - da: |-
        Økonomiudvalget, 18. september 2019, pkt. 153:
        Anbefales.
      metOn: 2019-10-01
      history: Økonomiudvalget, 2019-09-18, 153
- topic: Referrals
  cases:
    - da: Det behandles i Hovedudvalget den 11. november, Økonomiudvalget d. 6. december og Byrådet d. 13. januar.
      metOn: 2022-10-12
      referrals: Hovedudvalget, 2022-11-11 | Økonomiudvalget, 2022-12-06 | Byrådet, 2023-01-13
    - da: |-
        !Beslutning
        Fremsendes til Teknisk Udvalg til behandling i henhold til mødet den 27. august 2025.
      metOn: 2025-08-27
      referrals: Teknisk Udvalg, ?
    - en: The matter was referred to the Finance Committee.
      referrals: Finance Committee, ?
- topic: Printed routes
  cases:
    - da: |-
        !Sagsprocedure
        Kultur- og Fritidsudvalget, Økonomiudvalget og Byrådet.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: Økonomiudvalget, ? | Byrådet, ?
      outcomes: recommended
    - da: |-
        !Sagens gang
        Udvalget for Erhverv, Unge og Fritid - Økonomiudvalget - Kommunalbestyrelsen
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Økonomiudvalget
      referrals: Kommunalbestyrelsen, ?
      outcomes: recommended
    - da: |-
        !Sagens gang
        Udvalget for Erhverv, Unge og Fritid - Økonomiudvalget - Kommunalbestyrelsen
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Udvalget for Erhverv, Unge og Fritid
      referrals: Økonomiudvalget, ? | Kommunalbestyrelsen, ?
      outcomes: recommended
    - da: |-
        !Sagsgang
        Økonomiudvalget -> Byrådet
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Byrådet
      referrals: "-"
      outcomes: adopted
    - da: |-
        !Behandlingsplan
        Kultur- og Fritidsudvalget den 9. marts 2021
        Økonomiudvalget (anbefaler), 16.03.2021
        Byrådet den 23. marts 2021
        Byrådet skal i denne sag tage stilling til en ny aftale med teatret.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: Økonomiudvalget, 2021-03-16 | Byrådet, 2021-03-23
      outcomes: recommended
    - da: |-
        !Beslutningskompetence
        Kultur- og Fritidsudvalget anbefaler.
        Kommunalbestyrelsen beslutter.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: Kommunalbestyrelsen, ?
      outcomes: recommended
    - da: |-
        Sagen afgøres i Byrådet.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: Byrådet, ?
      outcomes: recommended
    - da: |-
        !Kompetence
        Byrådet har kompetence til at træffe beslutning i sagen.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: Byrådet, ?
      outcomes: recommended
    - da: |-
        !Sagen afgøres af
        Kultur- og Fritidsudvalget.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: "-"
      outcomes: adopted
    - da: |-
        !Sagsgang
        Kultur- og Fritidsudvalget (beslutning), Byrådet (orientering)
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: Byrådet, ?
      outcomes: adopted
    - da: |-
        !Videre forløb
        Byrådet vedtog den nuværende aftale med teatret i 2019.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      referrals: "-"
      outcomes: adopted
    - da: |-
        Teatret ønsker en ny aftale.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      title: KFU/ØU/KB - Aftale med teatret
      referrals: ØU, ? | KB, ?
      outcomes: recommended
    - da: |-
        Teatret ønsker en ny aftale.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Økonomiudvalget
      title: Aftale med teatret (KU - ØK - BY)
      referrals: BY, ?
      outcomes: recommended
    - da: |-
        Teatret ønsker en ny aftale.
        !Indstilling
        Administrationen indstiller, at aftalen godkendes.
        !Beslutning
        Godkendt.
      metBy: Kultur- og Fritidsudvalget
      title: SFO/FGU - Aftale med teatret
      referrals: "-"
      outcomes: adopted
    - en: |-
        Final decision: Town Council
        The agreement was approved.
      metBy: Harbour Committee
      referrals: Town Council, ?
      outcomes: recommended
- topic: Actions
  cases:
    - da: Anna undersøger priser på maling.
      actions: Anna, ?
    - en: The Clerk was asked to write to the owner by 3 May.
      actions: The Clerk, 2021-05-03
    - en: The Board is requested to approve the lease.
      actions: "-"
    - en: It was asked to be noted that all is well.
      actions: "-"
- topic: Case numbers
  cases:
    - da: |-
        EMN-2023-009832
        Formanden gennemgik sagen.
      title: Budget
      caseNumbers: EMN-2023-009832
    - da: |-
        00.01.00-P35-1-19
        Formanden gennemgik sagen.
      title: Budget
      caseNumbers: 00.01.00-P35-1-19
    - da: |-
        Sagsnr.: 11/15813
        Formanden gennemgik sagen.
      title: Budget
      caseNumbers: 11/15813
    - da: Formanden gennemgik sagen.
      title: 2024_GR_00023 – Budget for havnen
      caseNumbers: 2024_GR_00023
    - da: Formanden gennemgik sagen.
      title: Budget for PLN13-0060 og PLN13-0061 i havnen
      caseNumbers: PLN13-0060 og PLN13-0061
    - da: Formanden gennemgik sagen.
      title: Budget for havnen D2021-15
      caseNumbers: D2021-15
    - da: Formanden gennemgik sagen.
      title: En ny park (2021-0112345)
      caseNumbers: 2021-0112345
    - da: Formanden gennemgik sagen.
      title: Plan for havnen (2021-2025)
      caseNumbers: "-"
    - da: |-
        27-08-2025
        Formanden gennemgik sagen.
      title: Budget
      caseNumbers: "-"
    - minutes: |-
        !Protokoll, Kommunfullmäktige 2019-04-03

        !KF § 61   DNR: KS.2019.88
        !Årsredovisning för kommunen
        Ordföranden berättade om arbetet under året och om de planer som har gjorts.

        !KF § 62   DNR: KS.2019.89
        !Ansvarsfrihet för styrelsen
        Revisorerna har granskat räkenskaperna och har inte något att anmärka.
      caseNumbers: KS.2019.88 | KS.2019.89
    - minutes: |-
        !Protokoll, Kommunfullmäktige 2019-04-03 kl. 18.00

        !KF § 61   74/02.02.02/2013
        !Årsredovisning för kommunen
        Ordföranden berättade om arbetet under året och om de planer som har gjorts.

        !KF § 62   75/02.02.02/2013
        !Ansvarsfrihet för styrelsen
        Revisorerna har granskat räkenskaperna och har inte något att anmärka.
      caseNumbers: 74/02.02.02/2013 | 75/02.02.02/2013
- topic: File numbers
  cases:
    - en: |-
        File No. 24-0112
        The chair presented the report.
      title: Budget
      caseNumbers: 24-0112
    - en: |-
        File #: 2024-113
        The chair presented the report.
      title: Budget
      caseNumbers: 2024-113
    - de: |-
        Vorlage: 2024/0123
        Der Vorsitzende erläutert die Sache.
      title: Budget
      caseNumbers: 2024/0123
    - da: |-
        Sagsnr. 24-1187
        Formanden gennemgik sagen.
      title: Budget
      caseNumbers: 24-1187
    - fr: |-
        Dossier n° 2024-045
        Le maire présente le rapport.
      title: Budget
      caseNumbers: 2024-045
    - es: |-
        Expediente 2024/0123
        El alcalde presenta el informe.
      title: Budget
      caseNumbers: 2024/0123
    - sv: |-
        Dnr 2024/123
        Ordföranden redogör för ärendet.
      title: Budget
      caseNumbers: 2024/123
    - en: |-
        24-0112
        The chair presented the report.
      title: Budget
      caseNumbers: 24-0112
    - en: |-
        Application 2024-25
        The chair presented the report.
      title: Budget
      caseNumbers: "-"
    - de: |-
        Vorlage: 2024/2025
        Der Vorsitzende erläutert die Sache.
      title: Budget
      caseNumbers: "-"
    - en: The chair presented the report.
      title: Budget for FY24-25
      caseNumbers: "-"
    - minutes: |-
        !Minutes of the City Council, March 12, 2024, from 24-0112

        !24-0112   Painting the water tower
        A motion was made by Sandoz that this resolution be adopted. The motion carried.

        !24-0131   Naming the new park
        A motion was made by Sandoz that this resolution be adopted. The motion carried.

        !24-0097   Final plat of Heron Ridge
        A motion was made by Sandoz that this resolution be adopted. The motion carried.
      caseNumbers: 24-0112 | 24-0131 | 24-0097
    - minutes: |-
        !Minutes of the City Council, March 12, 2024, from 24/112

        !24/112   Painting the water tower
        A motion was made by Sandoz that this resolution be adopted. The motion carried.

        !24/113   Naming the new park
        A motion was made by Sandoz that this resolution be adopted. The motion carried.

        !24/114   Final plat of Heron Ridge
        A motion was made by Sandoz that this resolution be adopted. The motion carried.
      caseNumbers: "-"
- topic: Closed items
  cases:
    - da: Formanden gennemgik sagen.
      title: "Lukket: Køb af ejendom"
      public: false
- topic: Kinds of item
  cases:
    - da: Formanden gennemgik sagen.
      title: Valg af dirigent
      classification: election
    - da: Formanden gennemgik sagen.
      title: Godkendelse af dagsorden
      classification: approval
    - da: Formanden gennemgik sagen.
      title: Eventuelt
      classification: formal
    - da: Formanden gennemgik sagen.
      title: Havnens fremtid
      classification: "?"
- topic: A motion on the Consent Calendar below the last sub-item
  cases:
    - minutes: |-
        !Minutes of the City Council, March 9, 2021

        Present: Anna Holm, Peter Lund, Ida Berg

        !1. Call to order
        The Mayor called the meeting to order and welcomed the public.

        !2. Consent Calendar

        !2.1 Minutes
        The minutes of the last meeting were in the packet.

        !2.2 Bills
        The list of the bills was in the packet.

        Holm moved to approve the Consent Calendar. Lund seconded. Motion carried 3-0.

        !3. Public comment
        There was none.
      items: "1 Call to order: - | 2 Consent Calendar: adopted | 2.1 Minutes: adopted | 2.2 Bills: adopted | 3 Public comment: -"
- topic: A motion on the bills below the last sub-item
  cases:
    - minutes: |-
        !Minutes of the City Council, March 9, 2021

        Present: Anna Holm, Peter Lund, Ida Berg

        !1. Call to order
        The Mayor called the meeting to order and welcomed the public.

        !2. Consent Calendar

        !2.1 Minutes
        The minutes of the last meeting were in the packet.

        !2.2 Bills
        The list of the bills was in the packet.

        Holm moved to approve the bills. Lund seconded. Motion carried 3-0.

        !3. Public comment
        There was none.
      items: "1 Call to order: - | 2 Consent Calendar: - | 2.1 Minutes: - | 2.2 Bills: adopted | 3 Public comment: -"
