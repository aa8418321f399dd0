# The format is described in ../item-facts.ts.
- topic: de
  cases:
    - minutes: |-
        !Niederschrift

        über die 11. öffentliche Sitzung der Gemeindevertretung der Gemeinde Seedorf
        am Dienstag, 12. März 2019, im Dorfgemeinschaftshaus

        Beginn: 19.30 Uhr          Ende: 20.50 Uhr

        Anwesend sind:
        Bürgermeister Karl Weber
        GV Anna Schulz
        Herr Jörg Meier, Protokollführer

        Es fehlt entschuldigt: GV Jens Voss

        !TOP 1 - Eröffnung und Begrüßung
        Der Bürgermeister eröffnet die Sitzung um 19.30 Uhr.

        !TOP 2 - Erlass der Haushaltssatzung 2019

        !Beschluss:
        Die Gemeindevertretung beschließt die Haushaltssatzung 2019 in der vorliegenden Fassung.

        Abstimmungsergebnis: 5 dafür, 1 dagegen, 0 Enthaltungen

        !TOP 3 - Aufstellung eines Bebauungsplans

        Nach kurzer Beratung wird die Angelegenheit einstimmig an den Bauausschuss verwiesen.

        !TOP 4 - Verschiedenes

        Die nächste Sitzung findet am 11. Juni 2019 statt.
      organization: Gemeinde Seedorf
      body: Gemeindevertretung
      date: 2019-03-12
      startTime: 19:30
      endTime: 20:50
      location: Dorfgemeinschaftshaus
      people: Karl Weber present chair | Anna Schulz present member | Jörg Meier present secretary | Jens Voss excused member
      items: "1 Eröffnung und Begrüßung: - | 2 Erlass der Haushaltssatzung 2019: adopted | 3 Aufstellung eines Bebauungsplans: referred | 4 Verschiedenes: -"
      counts: 5 yes, 1 no, 0 abstain | ?
- topic: es
  cases:
    - minutes: |-
        !ACTA DE LA SESIÓN ORDINARIA CELEBRADA POR EL PLENO DEL AYUNTAMIENTO EL DÍA 27 DE JUNIO DE 2023

        ALCALDESA-PRESIDENTA:
        Dª MARTA GIL SANZ

        CONCEJALES:
        D. JUAN PÉREZ LÓPEZ
        Dª ANA RUIZ DE LA TORRE

        SECRETARIO:
        D. PEDRO SANZ VEGA

        AUSENTES: D. Iván Cano Gómez

        En Valdehoya, siendo las 20:00 horas del día 27 de junio de 2023, se reúnen en el Salón de Plenos
        los señores arriba anotados.

        !ASUNTO I. APROBACIÓN, SI PROCEDE, DEL ACTA DE LA SESIÓN ANTERIOR
        Sometida el acta a votación, queda aprobada por unanimidad.

        !ASUNTO II. DECRETOS DE LA ALCALDÍA
        El Pleno queda enterado.

        !ASUNTO III. RUEGOS Y PREGUNTAS
        D. Juan Pérez López ruega que se arreglen las farolas.

        Y no habiendo más asuntos que tratar, se levanta la sesión siendo las 21:15 horas.
      body: PLENO DEL AYUNTAMIENTO
      date: 2023-06-27
      startTime: 20:00
      endTime: 21:15
      location: Salón de Plenos
      people: MARTA GIL SANZ present chair | JUAN PÉREZ LÓPEZ present member | ANA RUIZ DE LA TORRE present member | PEDRO SANZ VEGA present secretary | Iván Cano Gómez absent member
      items: "I APROBACIÓN, SI PROCEDE, DEL ACTA DE LA SESIÓN ANTERIOR: adopted | II DECRETOS DE LA ALCALDÍA: noted | III RUEGOS Y PREGUNTAS: -"
- topic: fi
  cases:
    - minutes: |-
        !PÖYTÄKIRJA 3/2019
        Kunnanhallitus

        Kokousaika: 12.3.2019 klo 18.00 - 20.17
        Kokouspaikka: Kunnantalo, valtuustosali

        Läsnä:
        Virtanen Matti, puheenjohtaja
        Korhonen Liisa, varapuheenjohtaja
        Nieminen Pekka, jäsen

        Poissa:
        Mäkinen Anna, jäsen

        Muut saapuvilla olleet:
        Laine Timo, kunnanjohtaja
        Heikkinen Sari, pöytäkirjanpitäjä

        !§ 41 Kokouksen laillisuus ja päätösvaltaisuus

        !Päätös:
        Kokous todettiin lailliseksi ja päätösvaltaiseksi.

        !§ 42 Koulun peruskorjaus

        Dno 478/00.02.10/2019
        !Kunnanjohtajan esitys:
        Kunnanhallitus päättää hyväksyä hankesuunnitelman.
        !Päätös:
        Asia palautettiin uudelleen valmisteltavaksi.

        !§ 43 Ilmoitusasiat

        !Päätös:
        Merkittiin tiedoksi.
      body: Kunnanhallitus
      date: 2019-03-12
      startTime: 18:00
      endTime: 20:17
      location: Kunnantalo, valtuustosali
      people: Virtanen Matti present chair | Korhonen Liisa present vice-chair | Nieminen Pekka present member | Mäkinen Anna absent member | Laine Timo present staff | Heikkinen Sari present secretary
      items: "41 Kokouksen laillisuus ja päätösvaltaisuus: adopted | 42 Koulun peruskorjaus: referred | 43 Ilmoitusasiat: noted"
      caseNumbers: 478/00.02.10/2019
- topic: fr
  cases:
    - minutes: |-
        !PROCES-VERBAL DE LA SEANCE DU CONSEIL MUNICIPAL
        !DU 12 MARS 2024

        Le Conseil Municipal de la Commune de Valombre, dûment convoqué, est réuni à la mairie
        sous la présidence de Mme Anne MOREL, Maire, à 19:30.

        Étaient présents : Mme Anne MOREL, Maire ; MM. Paul GIRARD, Luc LE GALL, adjoints

        Absents excusés : M. Marc BLANC (pouvoir à M. Paul GIRARD), Mme Lise NOEL

        Absent : M. Guy FABRE

        Secrétaire de séance : M. Luc LE GALL

        !1. Approbation du procès-verbal de la séance du 6 février 2024
        Le procès-verbal de la séance du 6 février 2024 est approuvé à l'unanimité.

        !2. Rapport sur le prix de l'eau
        Le Conseil municipal prend acte du rapport annuel.

        !3. Questions diverses
        Les travaux seront terminés en avril.

        La séance est levée à 21:05.
      organization: Commune de Valombre
      body: CONSEIL MUNICIPAL
      date: 2024-03-12
      startTime: 19:30
      endTime: 21:05
      location: mairie
      people: Anne MOREL present chair | Paul GIRARD present member | Luc LE GALL present secretary | Marc BLANC excused member | Lise NOEL excused member | Guy FABRE absent member
      items: "1 Approbation du procès-verbal de la séance du 6 février 2024: adopted | 2 Rapport sur le prix de l'eau: noted | 3 Questions diverses: -"
- topic: nl
  cases:
    - minutes: |-
        !Gemeente Oeverland
        !Notulen van de openbare vergadering van de gemeenteraad, gehouden op 6 februari 2024

        Aanvang: 19.30 uur
        Plaats: raadzaal

        Voorzitter: mevrouw A. de Jong, burgemeester

        Griffier: de heer B. Smit

        Aanwezig: de leden K. Bos (VVD), Lies Van Hoof (CDA) en M. van Dijk (D66)

        Afwezig met kennisgeving: de heer T. de Wit (PvdA)

        !1. Opening en vaststelling van de agenda
        De voorzitter opent de vergadering om 19.35 uur. De agenda wordt vastgesteld.

        !2. Ingekomen stukken
        De lijst van ingekomen stukken wordt voor kennisgeving aangenomen.

        !3. Sluiting
        De voorzitter sluit de vergadering om 22.05 uur.
      organization: Gemeente Oeverland
      body: gemeenteraad
      date: 2024-02-06
      startTime: 19:35
      endTime: 22:05
      location: raadzaal
      people: A. de Jong present chair | B. Smit present secretary | K. Bos present member | Lies Van Hoof present member | M. van Dijk present member | T. de Wit excused member
      items: "1 Opening en vaststelling van de agenda: adopted | 2 Ingekomen stukken: noted | 3 Sluiting: -"
- topic: no
  cases:
    - minutes: |-
        !MØTEPROTOKOLL

        Utvalg:      Formannskapet
        Møtested:    Rådhuset, møterom 2
        Dato:        12.03.2019
        Tid:         09:00 - 13:50

        Faste medlemmer som møtte:
        Anne Berg (AP), leder
        Ola Nordli (H), nestleder

        Forfall:
        Per Strand (SP)

        Møtende varamedlemmer:
        Nils Vik (SP)

        Fra administrasjonen møtte:
        Rådmann Tor Lie

        !PS 12/19 Godkjenning av protokoll fra forrige møte

        !Vedtak:
        Møteprotokollen godkjennes.

        !PS 13/19 Reguleringsplan for Nordmarka

        !Rådmannens innstilling:
        Formannskapet vedtar planen slik den foreligger.
        !Vedtak:
        Saken utsettes til neste møte.

        !PS 14/19 Orienteringer

        !Vedtak:
        Orienteringen tas til orientering.
      body: Formannskapet
      date: 2019-03-12
      startTime: 09:00
      endTime: 13:50
      location: Rådhuset, møterom 2
      people: Anne Berg present chair | Ola Nordli present vice-chair | Per Strand excused member | Nils Vik present substitute | Tor Lie present staff
      items: "12/19 Godkjenning av protokoll fra forrige møte: adopted | 13/19 Reguleringsplan for Nordmarka: postponed | 14/19 Orienteringer: noted"
- topic: pt
  cases:
    - minutes: |-
        !ATA N.º 12/2023
        !REUNIÃO ORDINÁRIA DA CÂMARA MUNICIPAL DE VALVERDE DE 14 DE JUNHO DE 2023

        Local: Salão Nobre dos Paços do Concelho
        Hora de abertura: 09:30

        Presidente: Maria Lopes da Silva

        Vereadores: João Pinto, Ana Reis, Rui dos Santos

        Faltas justificadas: Carlos Matos

        Secretariou a reunião: Teresa Nunes

        !1. APROVAÇÃO DA ATA DA REUNIÃO ANTERIOR
        A ata da reunião de 31 de maio de 2023 foi aprovada por unanimidade.

        !2. RELATÓRIO DE ATIVIDADES
        A Câmara tomou conhecimento.

        !3. REGULAMENTO DO MERCADO
        Ponto retirado da ordem de trabalhos.

        E nada mais havendo a tratar, foi declarada encerrada a reunião pelas 11:05 horas.
      body: CÂMARA MUNICIPAL
      date: 2023-06-14
      startTime: 09:30
      endTime: 11:05
      location: Salão Nobre dos Paços do Concelho
      people: Maria Lopes da Silva present chair | João Pinto present member | Ana Reis present member | Rui dos Santos present member | Carlos Matos excused member | Teresa Nunes present secretary
      items: "1 APROVAÇÃO DA ATA DA REUNIÃO ANTERIOR: adopted | 2 RELATÓRIO DE ATIVIDADES: noted | 3 REGULAMENTO DO MERCADO: withdrawn"
      miss: { body: CÂMARA MUNICIPAL DE VALVERDE }
- topic: sv
  cases:
    - minutes: |-
        Kommunstyrelsen         Sammanträdesdatum 2019-04-03

        !SAMMANTRÄDESPROTOKOLL

        Beslutande:
        Anna Lind (S), ordförande
        Bo Ek (M), vice ordförande
        Dan Frisk (V) ersätter Eva Gran (V)

        Ej tjänstgörande ersättare:
        Fia Holm (S)

        Övriga närvarande:
        Gunnar Kvist, kommunchef
        Hanna Lund, sekreterare

        !§ 45 Antagande av detaljplan för Norrängen

        Dnr KS 2019/123
        !Arbetsutskottets förslag till beslut
        Detaljplanen antas inte.
        !Kommunstyrelsens beslut
        Kommunstyrelsen antar detaljplanen för Norrängen.

        !§ 46 Motion om cykelväg

        !Beslut
        Ärendet återremitteras till samhällsbyggnadsnämnden för vidare utredning.

        !§ 47 Delegationsbeslut

        !Beslut
        Redovisningen läggs till handlingarna.
      body: Kommunstyrelsen
      date: 2019-04-03
      people: Anna Lind present chair | Bo Ek present vice-chair | Dan Frisk present substitute | Eva Gran substituted member | Fia Holm present substitute | Gunnar Kvist present staff | Hanna Lund present secretary
      items: "45 Antagande av detaljplan för Norrängen: adopted | 46 Motion om cykelväg: referred | 47 Delegationsbeslut: noted"
      caseNumbers: KS 2019/123
    - minutes: |-
        !Protokoll fört vid ordinarie årsmöte i Ekbackens Samfällighetsförening

        Datum: 2022-04-21 kl. 18.30

        §1 Mötets öppnande
        Styrelsens ordförande hälsade alla välkomna och förklarade mötet öppnat.

        §2 Val av mötesordförande och sekreterare
        Till mötesordförande valdes Karin Ås. Till sekreterare valdes Olle Lind.

        §3 Val av två justerare
        Eva Holm och Nils Falk utsågs att justera protokollet.
      body: ordinarie årsmöte
      people: Karin Ås present chair | Olle Lind present secretary | Eva Holm present keeper-of-minutes | Nils Falk present keeper-of-minutes
